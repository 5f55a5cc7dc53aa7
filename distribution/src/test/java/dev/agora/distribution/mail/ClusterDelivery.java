package dev.agora.distribution.mail;

import dev.agora.distribution.NodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Messages a second that a cluster of three nodes on this machine takes, given to its leader and given to a follower. */
final class ClusterDelivery implements Row {
    private static final int NODES = 3;
    private static final double PART_OF_THE_LEADER = 0.85;

    /** Connections, and what the leader must take with them. */
    private static final Map<Integer, Integer> BARS = new TreeMap<>(Map.of(1, 350, 8, 1_000, 32, 1_600));

    @Override
    public String name() {
        return "lmtp-cluster";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        List<NodeProcess> nodes = stage.agora(NODES);
        Door leader = Stage.door(nodes.getFirst());
        Door follower = Stage.door(nodes.getLast());
        LmtpLoad.warm(stage, leader);
        LmtpLoad.warm(stage, follower);
        List<Figure> figures = new ArrayList<>();
        for (Map.Entry<Integer, Integer> bar : BARS.entrySet()) {
            Load.Rate led = LmtpLoad.measure(stage, leader, bar.getKey());
            Load.Rate followed = LmtpLoad.measure(stage, follower, bar.getKey());
            figures.add(figure("leader", bar.getKey(), led, Bar.atLeast(led.perSecond(), bar.getValue(), "/s")));
            figures.add(figure(
                    "follower",
                    bar.getKey(),
                    followed,
                    Bar.partOf("the leader's", followed.perSecond(), led.perSecond(), PART_OF_THE_LEADER)));
        }
        return figures;
    }

    private static Figure figure(String given, int connections, Load.Rate rate, Bar bar) {
        return new Figure(
                "LMTP 10 KB, three nodes, given to the " + given + ", connections: " + connections,
                "/s",
                Double.NaN,
                rate.perSecond(),
                bar,
                String.format(Locale.ROOT, "clients took %.0f %% of the processors", rate.clientsPercent()));
    }
}
