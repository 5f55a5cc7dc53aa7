package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.peer.PeerNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What three voters cannot show: a leader that reaches one follower, and still has no majority (ADR 108). */
class FiveVotersIT {
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    /** Ratis passes this point before a follower takes a request to append. */
    private static final String APPEND = "RaftServerImpl.appendEntries";

    @Test
    void handsOverAcrossALinkThatLosesEntries(@TempDir Path home) throws IOException {
        CompletableFuture<Void> mended = new CompletableFuture<>();
        try (TestCluster cluster = new TestCluster(home, 100_000, 5, Duration.ofSeconds(3))) {
            for (int id = 1; id <= 5; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            RecoveryIT.awaitVoters(cluster, 5);
            cluster.commit("one");
            cluster.awaitEntries("one");
            NodeId leader = cluster.awaitLeader().id();
            Set<NodeId> site = Set.of(leader, new NodeId(leader.value() % 5 + 1));
            CodeInjectionForTesting.put(APPEND, (peer, sender, arguments) -> {
                if (((AppendEntriesRequestProto) arguments[1]).getEntriesCount() > 0
                        && isIn(site, peer) != isIn(site, sender)) {
                    mended.join();
                }
                return true;
            });
            try {
                cluster.commit("two");

                assertThat(cluster.awaitLeader().id()).isNotIn(site);
            } finally {
                CodeInjectionForTesting.remove(APPEND);
                mended.complete(null);
            }
        }
    }

    private static boolean isIn(Set<NodeId> site, Object peer) {
        return site.contains(PeerNames.node((RaftPeerId) peer).orElseThrow());
    }
}
