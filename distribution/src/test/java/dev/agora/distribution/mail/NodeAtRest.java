package dev.agora.distribution.mail;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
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
    private static final double SECOND_NANOS = 1e9;
    private static final double MEGABYTE = 1e6;
    private static final double PERCENT = 100;

    @Override
    public String name() {
        return "node";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        Door dovecot = stage.dovecot();
        Rest ofDovecot = watch(stage, dovecot.process());
        double theirMemory = Footprint.resident(dovecot) / MEGABYTE;
        Rest ofRatis;
        try (RawRatis ratis = stage.ratis(NODES)) {
            ofRatis = watch(stage, ratis.follower());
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
        Rest ours = watch(stage, node.pid());
        double memory = Footprint.resident(Stage.door(node)) / MEGABYTE;
        String idle = "processor of an idle node of three, of one core";
        return List.of(
                Figure.of("a node's start until ready", "s", Double.NaN, seconds, Bar.atMost(seconds, 2.5, "s")),
                Figure.of(idle, "%", ofDovecot.percent, ours.percent, Bar.atMost(ours.percent, 1, "%")),
                Figure.of(idle + ", beside raw Ratis", "%", ofRatis.percent, ours.percent, Bar.NONE),
                Figure.of("wakes of its threads, beside raw Ratis", "/s", ofRatis.wakes, ours.wakes, Bar.NONE),
                Figure.of("memory of an idle node of three", "MB", theirMemory, memory, Bar.atMost(memory, 250, "MB")));
    }

    private static long readyLines(NodeProcess node) throws IOException {
        try (Stream<String> lines = Files.lines(node.log())) {
            return lines.filter(line -> line.endsWith(" is ready")).count();
        }
    }

    /** What a server takes once it has had time to settle. */
    private static Rest watch(Stage stage, long server) throws Exception {
        stage.pass(stage.scale().warmUp());
        long begun = Ticker.system().nanos();
        Duration before = Footprint.processor(server);
        Map<Path, Long> woken = Footprint.wakes(server);
        stage.pass(stage.scale().rest());
        double processor = Footprint.processor(server).minus(before).toNanos();
        long wakes = Footprint.wakes(server).entrySet().stream()
                .mapToLong(thread -> thread.getValue() - woken.getOrDefault(thread.getKey(), 0L))
                .sum();
        double passed = Ticker.system().nanos() - begun;
        return new Rest(processor * PERCENT / passed, wakes * SECOND_NANOS / passed);
    }

    /** Percent of one core, and wakes a second. The wakes hardly depend on the machine's speed. */
    private record Rest(double percent, double wakes) {}
}
