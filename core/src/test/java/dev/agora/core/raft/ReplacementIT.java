package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A voter dies, and another one comes under a new node id. */
class ReplacementIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    @Test
    void outlivesAVoterAndItsSuccessorAndTakesTheFirstBack(@TempDir Path home) throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.deadVoterTimeout = Duration.ofHours(1);
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            RecoveryIT.awaitVoters(cluster, 3);
            cluster.stop(3);
            RaftNode successor = cluster.start(4, "n4", SEEDS).node();
            await().atMost(LONG).until(() -> successor.readiness().now().isReady() && successor.isInGroup());
            assertThat(successor.status().voters()).map(NodeId::value).containsExactly(1, 2, 4);

            cluster.stop(4);
            cluster.commit("without both");
            cluster.start(3, "n3", SEEDS);

            cluster.awaitEntries("without both");
            await().atMost(LONG)
                    .until(() -> cluster.awaitLeader().node().status().voters().contains(new NodeId(3)));
        }
    }
}
