package dev.agora.distribution.mail;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * A node of a cluster of three: how long its start takes until its log says that it is ready, and what it takes of the machine while nothing happens.
 * A follower of Ratis alone is watched too, which shows how much of that time is the library's.
 */
final class NodeAtRest implements Row {
    private static final int NODES = 3;
    private static final int STARTS = 5;
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final double SECOND_MILLIS = 1e3;
    private static final double MEGABYTE = 1e6;
    private static final double PERCENT = 100;

    @Override
    public String name() {
        return "node";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Door dovecot = stage.dovecot();
        double ofDovecot = processor(stage, dovecot.process());
        double theirMemory = Footprint.resident(dovecot) / MEGABYTE;
        double ofRatis;
        try (RawRatis ratis = stage.ratis(NODES)) {
            ofRatis = processor(stage, ratis.follower());
        }
        NodeProcess node = stage.agora(NODES).getLast();
        Times starts = new Times();
        for (int start = 0; start < STARTS; start++) {
            node.stop();
            long before = readyLines(node);
            starts.take(() -> {
                node.start();
                Awaitility.await("node " + node.id() + " says that it is ready")
                        .atMost(LIMIT)
                        .pollInterval(POLL)
                        .until(() -> readyLines(node) > before);
            });
        }
        double seconds = starts.median() / SECOND_MILLIS;
        double ours = processor(stage, node.pid());
        double memory = Footprint.resident(Stage.door(node)) / MEGABYTE;
        String idle = "processor of an idle node of three, of one core";
        return List.of(
                Figure.of("a node's start until ready", "s", Double.NaN, seconds, Bar.atMost(seconds, 2.5, "s")),
                Figure.of(idle, "%", ofDovecot, ours, Bar.atMost(ours, 1, "%")),
                Figure.of(idle + ", beside raw Ratis", "%", ofRatis, ours, Bar.NONE),
                Figure.of("memory of an idle node of three", "MB", theirMemory, memory, Bar.atMost(memory, 250, "MB")));
    }

    private static long readyLines(NodeProcess node) throws IOException {
        try (Stream<String> lines = Files.lines(node.log())) {
            return lines.filter(line -> line.endsWith(" is ready")).count();
        }
    }

    /** Percent of one core that a server takes once it has had time to settle. */
    private static double processor(Stage stage, long server) throws Exception {
        stage.pass(stage.scale().warmUp());
        long begun = Ticker.system().nanos();
        Duration before = Footprint.processor(server);
        stage.pass(stage.scale().rest());
        double processor = Footprint.processor(server).minus(before).toNanos();
        return processor * PERCENT / (Ticker.system().nanos() - begun);
    }
}
