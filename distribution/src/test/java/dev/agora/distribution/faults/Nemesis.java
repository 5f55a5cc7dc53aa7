package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Begins and ends harms at random, so that they overlap and strike nodes that have not recovered yet. Only one node, the unlucky one, ever loses data that it had
 * synced. Each step is written to {@code nemesis.log} beside the nodes' logs. Confined to the test's thread. Source: the combined nemesis of Jepsen.
 */
final class Nemesis {
    private static final int MOST_AT_ONCE = 3;
    private static final int STEPS = 24;

    private final Scene scene;
    private final NodeProcess unlucky;
    private final List<NemesisHarm> harms;
    private final List<Ongoing> ongoing = new ArrayList<>();

    private record Ongoing(NemesisHarm harm, NodeProcess node, Closeable remedy) {
        boolean excludes(NemesisHarm other, NodeProcess victim) {
            // The network is healed as a whole.
            return harm.layer() == other.layer() && (node == victim || harm.layer() == NemesisHarm.Layer.NETWORK);
        }
    }

    Nemesis(Scene scene) {
        this.scene = scene;
        this.unlucky = scene.anyNode();
        boolean isAlone = scene.nodes().size() == 1;
        this.harms = Stream.of(NemesisHarm.values())
                .filter(harm -> !isAlone || !(harm.losesData() || harm.layer() == NemesisHarm.Layer.NETWORK))
                .toList();
    }

    /** Takes its steps with pauses of up to {@code longestPause}, and then ends all harms. */
    void strike(Duration longestPause) throws IOException {
        try {
            for (int step = 0; step < STEPS; step++) {
                step();
                scene.pauseUpTo(longestPause);
            }
        } finally {
            while (!ongoing.isEmpty()) {
                end(ongoing.removeLast());
            }
        }
    }

    /** Waits until each node knows that many voters and names no trouble. */
    void awaitHealthy(int voters) throws IOException {
        try {
            Patience.await("all nodes are healthy members", () -> {
                scene.pause(Duration.ofSeconds(1));
                restartEnded();
                return scene.nodes().stream()
                        .allMatch(node -> node.status()
                                .filter(status -> status.path("voters").size() == voters
                                        && status.path("troubles").isEmpty())
                                .isPresent());
            });
        } catch (Patience.Exhausted late) {
            // Most troubles are in no node's log.
            for (NodeProcess node : scene.nodes()) {
                note(node, "still says " + node.status().map(status -> status.path("troubles")));
            }
            throw late;
        }
    }

    /** Ends one harm, or begins one. */
    private void step() throws IOException {
        restartEnded();
        int place = scene.random().nextInt(MOST_AT_ONCE);
        if (place < ongoing.size()) {
            end(ongoing.remove(place));
            return;
        }
        NemesisHarm harm = harms.get(scene.random().nextInt(harms.size()));
        NodeProcess node = harm.losesData() ? unlucky : scene.anyNode();
        if (ongoing.stream().noneMatch(other -> other.excludes(harm, node))) {
            note(node, harm + " begins");
            ongoing.add(new Ongoing(harm, node, harm.begin(scene, node)));
        }
    }

    private void end(Ongoing harm) throws IOException {
        note(harm.node, harm.harm + " ends");
        harm.remedy.close();
    }

    /** Starts nodes that have ended by themselves, as a service manager does. A node does not start on a disk that fails. */
    private void restartEnded() throws IOException {
        for (NodeProcess node : scene.nodes()) {
            if (!node.isRunning() && ongoing.stream().noneMatch(other -> other.excludes(NemesisHarm.KILLED, node))) {
                note(node, "has ended by itself");
                node.start();
            }
        }
    }

    private static void note(NodeProcess node, String what) throws IOException {
        LogWords.note("nemesis.log", node, what);
    }
}
