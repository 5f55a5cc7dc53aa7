package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Lane;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node joins a busy cluster whose store takes longer to copy than the leader takes from one snapshot to the next. */
class SlowCopyIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final int SNAPSHOT_ENTRIES = 10;
    private static final int MORE_THAN_ARE_SENT_AHEAD = 20;

    /** Ratis passes this point before a follower takes a part of a snapshot. */
    private static final String INSTALL = "RaftServerImpl.installSnapshot";

    @AfterEach
    void stop() {
        CodeInjectionForTesting.remove(INSTALL);
    }

    @Test
    void keepsTheSnapshotUntilTheJoinerHasCaughtUp(@TempDir Path home) throws IOException {
        try (TestCluster cluster = new TestCluster(home, SNAPSHOT_ENTRIES, 1, Duration.ofSeconds(3));
                Lane mail = new Lane("mail")) {
            cluster.start(1, "n1", List.of());
            cluster.commit("one");
            cluster.stop(1); // Closes the first segment of the log, so that a snapshot can remove it.
            TestCluster.Running first = cluster.start(1, "n1", List.of());
            first.applier().furtherFiles = MORE_THAN_ARE_SENT_AHEAD;
            RaftNode leader = first.node();
            var _ = mail.every(
                    Duration.ofMillis(20), () -> leader.log().submit("more".getBytes(StandardCharsets.UTF_8)));
            awaitSnapshots(leader);
            CodeInjectionForTesting.put(INSTALL, (_, _, arguments) -> {
                if (((InstallSnapshotRequestProto) arguments[0])
                                .getSnapshotChunk()
                                .getRequestIndex()
                        == 0) {
                    awaitSnapshots(leader);
                }
                return true;
            });

            RaftNode joiner = cluster.start(2, "n2", List.of(new HostPort("127.0.0.1", 0)))
                    .node();

            await().atMost(LONG).until(() -> joiner.readiness().now().isReady());
            assertThat(leader.status().listeners()).containsExactly(new NodeId(2));
        }
    }

    /** Waits until the leader has applied entries enough for several snapshots. */
    private static void awaitSnapshots(RaftNode leader) {
        long enough = leader.status().appliedIndex() + 5 * SNAPSHOT_ENTRIES;
        await().atMost(LONG).until(() -> leader.status().appliedIndex() > enough);
    }
}
