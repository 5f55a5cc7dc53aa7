package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.Imap;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.ProcessCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Lets a {@link Nemesis} harm the nodes for a minute. Afterwards the cluster must become healthy without an operator, its replicas must be alike, and what clients
 * saw meanwhile must be linearizable.
 */
record Mixed(String name, int nodes, List<String> nonVoters) implements NemesisFault {

    private static final Duration LONGEST_STEP = Duration.ofSeconds(5);
    private static final Duration READ_LIMIT = Duration.ofSeconds(30);
    private static final int CLIENTS = 2;

    @Override
    public void strike(Scene scene) throws IOException, InterruptedException {
        try (Watchers watchers = new Watchers(scene)) {
            watchers.listenOn(scene.nodes());
            Duration recovery;
            try (var _ = new Mover(scene);
                    var _ = new HistoryRecording(scene, CLIENTS)) {
                recovery = harmAndRecover(scene);
            }
            scene.users().hold();
            try {
                watchers.compare("after the harms", scene.leader(), _ -> true);
                watchers.judge(scene.nodes());
                Patience.await(
                        "the coordinator can be switched", () -> NemesisHarm.switches(scene.leader(), "Default"));
                scene.awaitAlike();
                Patience.await(
                        "each node finds all mail", () -> scene.nodes().stream().allMatch(Mixed::findsAll));
            } finally {
                scene.users().resume();
            }
            scene.tell("healthy after " + recovery.toSeconds() + " s");
        }
    }

    private Duration harmAndRecover(Scene scene) throws IOException {
        Nemesis nemesis = new Nemesis(scene);
        nemesis.strike(LONGEST_STEP);
        scene.mark();
        nemesis.awaitHealthy(nodes - nonVoters.size());
        return Duration.ofNanos(Ticker.system().nanos() - scene.markedNanos());
    }

    /** Asks the search index for a word that each mail has. */
    private static boolean findsAll(NodeProcess node) {
        try (Imap session = new Imap(node, ProcessCluster.ADDRESS, READ_LIMIT)) {
            return session.command("SEARCH RETURN (COUNT) BODY Entry").stream()
                    .anyMatch(answer -> answer.endsWith(" COUNT " + session.exists()));
        } catch (IOException notNow) {
            return false;
        }
    }
}
