package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node 3 has begun a new epoch, and is lost before another node has copied it (ADR 113). */
class FallbackIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    /** Ratis passes this point before a follower takes a chunk of a snapshot. */
    private static final String INSTALL = "RaftServerImpl.installSnapshot";

    private final Set<Object> halfCopied = ConcurrentHashMap.newKeySet();
    private TestCluster cluster;

    @TempDir
    private Path home = Path.of("");

    @BeforeEach
    void beginEpoch() throws IOException {
        cluster = new TestCluster(home, 1000);
        cluster.furtherFiles = 2;
        start(1, 2, 3);
        RecoveryIT.awaitVoters(cluster, 3);
        cluster.commit("one");
        cluster.awaitEntries("one");
        cluster.stop(1);
        cluster.commit("two");
        cluster.awaitEntries("one", "two");
        cluster.stop(2);
        RecoveryIT.choose(cluster, 3);
        cluster.awaitLeader();
        CodeInjectionForTesting.put(INSTALL, (peer, _, arguments) -> {
            if (((InstallSnapshotRequestProto) arguments[0]).getSnapshotChunk().getRequestIndex() > 0) {
                halfCopied.add(peer);
                throw new IllegalStateException("the line is cut");
            }
            return true;
        });
    }

    @AfterEach
    void stop() throws IOException {
        CodeInjectionForTesting.remove(INSTALL);
        cluster.close();
    }

    @Test
    void goesOnFromTheLongestLogThatWasSetAsideWhenTheNodeComesBackEmpty() throws IOException {
        startAside(1);
        startAside(2);
        loseNodeThree();

        cluster.start(3, "wiped", SEEDS);

        cluster.awaitEntries("one", "two");
        RecoveryIT.awaitVoters(cluster, 3);
        await().atMost(LONG)
                .untilAsserted(() ->
                        assertThat(home).isDirectoryNotContaining(node -> Files.exists(node.resolve("fallback"))));
    }

    @Test
    void goesOnFromWhatAnOperatorChoosesAndOverrulesTheLostNode() throws IOException {
        startAside(2);
        loseNodeThree();
        RecoveryIT.awaitWords(cluster, 2, "choose the data to go on from");

        RecoveryIT.choose(cluster, 2);
        cluster.commit("three");
        start(3);

        cluster.awaitEntries("one", "two", "three");
    }

    @Test
    void goesOnWithTheCopyWhenTheNodeComesBackWithItsDisk() throws IOException {
        cluster.commit("three");
        startAside(1);
        startAside(2);
        loseNodeThree();
        RecoveryIT.awaitWords(cluster, 2, "choose the data to go on from");

        start(3);

        cluster.awaitEntries("one", "two", "three");
    }

    @Test
    void waitsForAVoterThatOnlyTheNewEpochKnows() throws IOException {
        cluster.preparation = new CompletableFuture<>();
        startAside(1);
        CodeInjectionForTesting.remove(INSTALL);
        cluster.preparation = CompletableFuture.completedFuture(null);
        byte[] before = Files.readAllBytes(home.resolve("n1/fallback"));
        start(4);
        await().atMost(LONG).until(() -> !Arrays.equals(before, Files.readAllBytes(home.resolve("n1/fallback"))));
        cluster.stop(4);
        cluster.stop(3);
        cluster.say(new NodeId(4), said -> said.withAppliedIndex(0)); // As after a restart of all others.

        cluster.start(3, "wiped", SEEDS);
        start(2);

        RecoveryIT.awaitWords(cluster, 2, "waits for node 4, which may have newer data");
    }

    @Test
    void refusesTheChoiceOfHalfACopy() throws IOException {
        RaftNode joiner = cluster.start(4, "n4", SEEDS).node();
        loseNodeThree();

        assertThatThrownBy(() -> joiner.recovery().choose(new NodeId(4))).hasMessageContaining("only begun to copy");
    }

    @Test
    void givesUpHalfACopyForALowerEpochThatHasALeader() throws IOException {
        start(4);
        loseNodeThree();
        cluster.stop(4);
        start(2);
        RecoveryIT.choose(cluster, 2);

        start(4);

        cluster.awaitEntries("one", "two");
    }

    private void start(int... ids) throws IOException {
        for (int id : ids) {
            cluster.start(id, "n" + id, SEEDS);
        }
    }

    private void startAside(int id) throws IOException {
        TestCluster.Running first = cluster.start(id, "n" + id, SEEDS);
        await().atMost(LONG)
                .until(() -> !cluster.running().getOrDefault(first.id(), first).equals(first));
    }

    private void loseNodeThree() throws IOException {
        await().atMost(LONG).until(() -> !halfCopied.isEmpty());
        cluster.stop(3);
        CodeInjectionForTesting.remove(INSTALL);
    }
}
