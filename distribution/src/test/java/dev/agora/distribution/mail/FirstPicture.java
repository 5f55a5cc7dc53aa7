package dev.agora.distribution.mail;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.WebPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The web interface in Chromium, with nothing cached: how soon it says how the cluster is, what it weighs, and how soon it shows that a node is gone. */
final class FirstPicture implements Row {
    private static final int NODES = 3;
    private static final int UNHEEDED = 3;
    private static final int LOADS = 15;
    private static final String ANSWER = "Mail is flowing.";
    private static final int DEATHS = 7;
    private static final String NOT_ALIVE = ".nodes :is(.warn, .bad)";
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    /** Each death comes at another moment between two heartbeats. */
    private static final long DRIFT_MILLIS = 143;

    private static final double KILOBYTE = 1e3;

    @Override
    public String name() {
        return "page";
    }

    @Override
    public boolean isNamedOnly() {
        return true;
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        List<NodeProcess> nodes = stage.agora(NODES);
        NodeProcess node = nodes.getLast();
        String account = Stage.accounts().getFirst();
        node.run("account", "role", account, "admin");
        String link = node.run("ui").lines().toList().getFirst();
        Times loads = new Times();
        double bytes = 0;
        List<Figure> deaths = new ArrayList<>();
        try (WebPage page = WebPage.open(link)) {
            for (int load = 0; load < UNHEEDED + LOADS; load++) {
                WebPage.Load seen = page.reload(ANSWER);
                if (load >= UNHEEDED) {
                    loads.addMillis(seen.millis());
                }
                bytes = seen.bytes();
            }
            deaths.addAll(deaths(stage, page, nodes.getFirst(), "STOP"));
            deaths.addAll(deaths(stage, page, nodes.getFirst(), "KILL"));
        }
        double size = bytes / KILOBYTE;
        List<Figure> figures = new ArrayList<>(List.of(
                Figure.of(
                        "web interface: opened → says how the cluster is", "ms", Double.NaN, loads.median(), Bar.NONE),
                Figure.of("web interface: all that it loads", "KB", Double.NaN, size, Bar.atMost(size, 50, "KB"))));
        figures.addAll(deaths);
        return figures;
    }

    /** A killed process has its sockets closed by the system. A stopped one is merely silent, as a lost machine is. */
    private static List<Figure> deaths(Stage stage, WebPage page, NodeProcess victim, String signal) throws Exception {
        Times suspect = new Times();
        Times down = new Times();
        for (int death = 0; death < DEATHS; death++) {
            page.awaitAtOnce(NOT_ALIVE, false);
            stage.pass(RECOVERY.plusMillis(death * DRIFT_MILLIS));
            long begun = Ticker.system().nanos();
            victim.signal(signal);
            page.awaitAtOnce(NOT_ALIVE, true);
            suspect.add(Ticker.system().nanos() - begun);
            page.awaitAtOnce(".nodes .bad", true);
            down.add(Ticker.system().nanos() - begun);
            victim.kill();
            victim.start();
        }
        String what = "web interface: `kill -" + signal + "` → shown as ";
        return List.of(figure(what + "suspect or down", suspect, 1500), figure(what + "down", down, 3000));
    }

    private static Figure figure(String what, Times times, double limit) {
        String longest = "the longest of " + DEATHS + ": " + Figure.number(times.at(1)) + " ms";
        return new Figure(what, "ms", Double.NaN, times.median(), Bar.atMost(times.median(), limit, "ms"), longest);
    }
}
