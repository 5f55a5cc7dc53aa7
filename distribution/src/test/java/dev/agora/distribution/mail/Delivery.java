package dev.agora.distribution.mail;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Messages a second that one server takes, at several numbers of connections. */
final class Delivery implements Row {
    /** Connections, and how many times Dovecot's figure Agora must reach with them. */
    private static final Map<Integer, Double> BARS = new TreeMap<>(Map.of(1, 1.8, 8, 2.2, 32, 4.5));

    @Override
    public String name() {
        return "lmtp";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Door dovecot = stage.dovecot();
        // Before Agora starts, whose search index would take a processor whenever no mail comes in.
        Deque<Load.Rate> ofDovecot = new ArrayDeque<>();
        for (int connections : BARS.keySet()) {
            ofDovecot.add(LmtpLoad.measure(stage, dovecot, connections));
        }
        Door agora = Stage.door(stage.agora(1).getFirst());
        LmtpLoad.warm(stage, agora);
        List<Figure> figures = new ArrayList<>();
        for (Map.Entry<Integer, Double> bar : BARS.entrySet()) {
            Load.Rate theirs = ofDovecot.remove();
            Load.Rate ours = LmtpLoad.measure(stage, agora, bar.getKey());
            figures.add(new Figure(
                    "LMTP 10 KB, one node, connections: " + bar.getKey(),
                    "/s",
                    theirs.perSecond(),
                    ours.perSecond(),
                    Bar.timesDovecot(ours.perSecond(), theirs.perSecond(), bar.getValue()),
                    String.format(
                            Locale.ROOT,
                            "clients took %.0f and %.0f %% of the processors",
                            theirs.clientsPercent(),
                            ours.clientsPercent())));
        }
        return figures;
    }
}
