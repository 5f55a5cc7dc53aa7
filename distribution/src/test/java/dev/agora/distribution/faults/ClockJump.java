package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

/** Sets any node's clock an hour ahead or back while it runs, and right again. Debian's package libfaketime stands between the node and its clock. */
final class ClockJump implements Fault {
    private static final Path LIBRARY = Path.of("/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1");
    private static final Duration WRONG = Duration.ofSeconds(15);

    @Override
    public String name() {
        return "clock-jump";
    }

    @Override
    public boolean needsOwnCluster() {
        return true;
    }

    @Override
    public void prepare(List<NodeProcess> nodes) throws IOException {
        preload(nodes);
        nodes.forEach(node -> node.environment("FAKETIME_NO_CACHE", "1"));
    }

    /** Puts the library under the next starts of these nodes. They notice a jump within a second. */
    static void preload(List<NodeProcess> nodes) throws IOException {
        if (!Files.isReadable(LIBRARY)) {
            throw new IOException(LIBRARY + " is not there: install Debian's package libfaketime");
        }
        for (NodeProcess node : nodes) {
            end(node);
            node.preload(LIBRARY);
            node.environment("FAKETIME_TIMESTAMP_FILE", clock(node).toString());
            node.environment("FAKETIME_CACHE_DURATION", "1");
            node.environment("NO_FAKE_STAT", "1");
            // Only the calendar jumps; with either of these left out, the JVM's timed waits end at once.
            node.environment("FAKETIME_DONT_FAKE_MONOTONIC", "1");
            node.environment("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        }
    }

    static void begin(NodeProcess node, Random random) throws IOException {
        Files.writeString(clock(node), random.nextBoolean() ? "+1h" : "-1h");
    }

    static void end(NodeProcess node) throws IOException {
        Files.writeString(clock(node), "+0");
    }

    private static Path clock(NodeProcess node) {
        return node.data().resolveSibling("node-" + node.id() + ".clock");
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess victim = scene.anyNode();
        scene.mark();
        begin(victim, scene.random());
        scene.pause(WRONG);
        end(victim);
    }

    @Override
    public Pattern words() {
        return Pattern.compile("(?i)clock");
    }
}
