package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Runs commands of {@code bin/agora} on a cluster that is being harmed, and runs a failed one again, as the manual says. Each command and its answer are written to
 * {@code operator.log} beside the nodes' logs. Confined to one thread at a time.
 */
final class Operator {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Scene scene;
    private final Random random;

    Operator(Scene scene) {
        this.scene = scene;
        this.random = new Random(scene.random().nextLong());
    }

    /** A place beside the nodes' logs, on a disk that is not harmed. */
    Path file(String name) {
        return scene.nodes().getFirst().log().resolveSibling(name);
    }

    /** A name that was not given before. */
    String newName(String kind) {
        return kind + "-" + random.nextLong(Long.MAX_VALUE);
    }

    /** Runs a command on any node until it succeeds. */
    void insist(String... command) throws IOException {
        insistOn(scene.nodes(), command);
    }

    /** The same on any of these nodes. */
    void insistOn(List<NodeProcess> nodes, String... command) throws IOException {
        Patience.await(
                "'" + String.join(" ", command) + "' succeeds",
                () -> tries(nodes, command).isDone());
    }

    /** The same for a command that is refused in these words when an earlier try has done its work. */
    void insistUnless(String doneBefore, String... command) throws IOException {
        Patience.await("'" + String.join(" ", command) + "' succeeds", () -> {
            Answer answer = tries(scene.nodes(), command);
            return answer.isDone() || answer.words().contains(doneBefore);
        });
    }

    /** Whether a command ended with 0, and what it printed. */
    record Answer(boolean isDone, String words) {}

    /** Runs a command once, on any of these nodes. */
    Answer tries(List<NodeProcess> nodes, String... command) throws IOException {
        NodeProcess node = nodes.get(random.nextInt(nodes.size()));
        note(node, "$ " + String.join(" ", command));
        Answer answer;
        try {
            answer = new Answer(true, node.feed(ProcessCluster.PASSWORD, command));
        } catch (IOException failed) {
            answer = new Answer(false, String.valueOf(failed.getMessage()));
            scene.pause(PAUSE);
        }
        note(node, answer.words());
        return answer;
    }

    private void note(NodeProcess node, String what) throws IOException {
        LogWords.note("operator.log", node, what);
    }
}
