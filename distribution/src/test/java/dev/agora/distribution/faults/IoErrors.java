package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Lets calls on the files of all nodes fail for a while, as a shared storage does. Nobody restarts them. {@code io-errors.c} stands between a node and the system.
 *
 * @param isIntermittent whether only some calls fail. Then nodes open their log and store while the errors last.
 */
record IoErrors(boolean isIntermittent) implements IoFault {
    /** No call fails, but each sync takes half a second. */
    static final String SLOW = "sync 0 100";

    static final String NO_NEW_FILES = "create 28 100";
    static final String NO_THREADS = "clone 11 100";
    static final String NO_READS = "read 5 100";
    static final String POWER_CUT_AT_OPEN = "open -2 100";

    private static final List<String> CALLS =
            List.of("write", "sync", "open", "read,sync", "write,rename,unlink", "open,read,write,sync,rename,unlink");
    private static final Duration FAILING = Duration.ofSeconds(15);

    private static final int EIO = 5;

    /** Comes although the disk shows room when inodes, Btrfs' metadata or a thin volume's pool have run out. */
    private static final int ENOSPC = 28;

    @Override
    public String name() {
        return isIntermittent ? "io-errors-intermittent" : "io-errors";
    }

    /** Puts the library under the next starts of these nodes. */
    static void preload(List<NodeProcess> nodes) throws IOException {
        String library = order(nodes.getFirst()).resolveSibling("io-errors.so").toString();
        try (InputStream source = Objects.requireNonNull(IoErrors.class.getResourceAsStream("/io-errors.c"))) {
            Tool.feed(
                    new String(source.readAllBytes(), StandardCharsets.UTF_8),
                    "gcc",
                    "-shared",
                    "-fPIC",
                    "-o",
                    library,
                    "-xc",
                    "-");
        }
        for (NodeProcess node : nodes) {
            node.preload(Path.of(library));
            node.environment("IO_ERRORS", order(node).toString());
        }
    }

    @Override
    public void strike(Scene scene) throws IOException {
        String errors = choose(scene.random(), isIntermittent);
        scene.tell("calls, error and percent: " + errors);
        for (NodeProcess node : scene.nodes()) {
            begin(node, errors);
        }
        scene.pause(FAILING);
        for (NodeProcess node : scene.nodes()) {
            end(node);
        }
        scene.mark();
    }

    /** Which calls fail, how and how often, as {@code io-errors.c} reads it. */
    static String choose(Random random, boolean isIntermittent) {
        String calls = isIntermittent ? CALLS.getLast() : CALLS.get(random.nextInt(CALLS.size()));
        int percent = isIntermittent ? random.nextInt(1, 6) : 100;
        return random.nextBoolean()
                ? calls + " " + EIO + " " + percent
                : calls.replace("read,", "") + " " + ENOSPC + " " + percent;
    }

    static void begin(NodeProcess node, String errors) throws IOException {
        begin(node, errors, node.data() + "/");
    }

    /** The same for the files whose path begins so. */
    static void begin(NodeProcess node, String errors, String prefix) throws IOException {
        Files.writeString(order(node), errors + " " + prefix);
    }

    static void end(NodeProcess node) throws IOException {
        Files.deleteIfExists(order(node));
    }

    @Override
    public Pattern words() {
        return Pattern.compile("Input/output error|No space left");
    }

    private static Path order(NodeProcess node) {
        return node.data().resolveSibling("node-" + node.id() + ".io-errors");
    }
}
