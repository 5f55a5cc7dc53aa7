package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.log.LogCache;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.RatisLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes in one process, over real sockets and disks. */
class RaftNodeIT {
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    Path home;

    private static CommitOutcome<byte[]> submit(RaftNode node, String entry) {
        return node.log()
                .submit(entry.getBytes(StandardCharsets.UTF_8))
                .toCompletableFuture()
                .join();
    }

    /** A linearizable read: what the node shows once it has applied the index that it was told. */
    private static List<String> entriesReadOn(TestCluster.Running follower) {
        CommitOutcome<Long> index =
                follower.node().log().readIndex().toCompletableFuture().join();
        assertThat(index).isInstanceOf(CommitOutcome.Committed.class);
        long needed = ((CommitOutcome.Committed<Long>) index).result();
        await().atMost(LONG).until(() -> follower.node().status().appliedIndex() >= needed);
        return follower.applier().entries();
    }

    private static void awaitVoters(TestCluster cluster, Integer... ids) {
        List<NodeId> expected = List.of(ids).stream().map(NodeId::new).toList();
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(cluster.running().values())
                        .allSatisfy(
                                one -> assertThat(one.node().status().voters()).isEqualTo(expected))
                        .allSatisfy(
                                one -> assertThat(one.node().status().leader()).isPresent()));
    }

    private static List<HostPort> seeds(int count) throws IOException {
        List<HostPort> seeds = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            seeds.add(new HostPort("127.0.0.1", 0));
        }
        return seeds;
    }

    /** To whom mail still comes, so that it is never at rest. */
    @Test
    void aLeaderThatReachesNobodyLeadsNoMore() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, seeds(1));
            }
            awaitVoters(cluster, 1, 2, 3);
            cluster.commit("one");
            TestCluster.Running leading = cluster.awaitLeader();
            RaftNode leader = leading.node();
            NodeId first = leading.id();
            for (int id = 1; id <= 3; id++) {
                if (id != first.value()) {
                    cluster.stop(id);
                }
            }

            await().atMost(LONG).pollInterval(Duration.ofMillis(100)).until(() -> {
                var _ = leader.log().submit("two".getBytes(StandardCharsets.UTF_8));
                return leader.status().leader().isEmpty();
            });
        }
    }

    @Test
    void formsElectsSurvivesItsLeaderAndTakesBackAWipedNode() throws IOException {
        // Goal: the life of a three-node cluster from empty disks. Method: real nodes, one stopped, restarted, then
        // wiped.
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, seeds(1));
            }
            awaitVoters(cluster, 1, 2, 3);
            cluster.commit("one");

            NodeId first = cluster.awaitLeader().id();
            cluster.stop(first.value());
            cluster.commit("two");
            cluster.start(first.value(), "n" + first, seeds(1));
            cluster.awaitEntries("one", "two");

            cluster.stop(first.value());
            cluster.start(first.value(), "wiped", seeds(1));
            awaitVoters(cluster, 1, 2, 3);
            cluster.commit("three");
            cluster.awaitEntries("one", "two", "three");
        }
    }

    @Test
    void asksAMovedNodeAtItsNewAddress() throws IOException {
        // Goal: a pod that comes back is not waited for at its old address. Method: a port that only the news names.
        // The old address still answers, as nobody has noticed a quick move.
        try (TestCluster cluster = new TestCluster(home, 1000, 3, Duration.ofSeconds(3));
                ServerSocket moved = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, seeds(1));
            }
            awaitVoters(cluster, 1, 2, 3);
            int leader = cluster.awaitLeader().id().value();
            int follower = leader % 3 + 1;

            cluster.tellOfMove(follower, new HostPort("127.0.0.1", moved.getLocalPort()));

            moved.setSoTimeout(Math.toIntExact(LONG.toMillis()));
            assertThatCode(() -> moved.accept().close()).doesNotThrowAnyException();
        }
    }

    @Test
    void namesTheLeaderToWhoSubmitsToAFollower() throws IOException {
        // No pause of a busy machine is as long as this election timeout.
        try (TestCluster cluster = new TestCluster(home, 1000, 3, Duration.ofSeconds(30))) {
            cluster.start(1, "n1", List.of());
            cluster.commit("one");
            TestCluster.Running follower = cluster.start(2, "n2", seeds(1));
            awaitVoters(cluster, 1, 2);

            assertThat(submit(follower.node(), "refused"))
                    .isEqualTo(new CommitOutcome.NotLeader<byte[]>(Optional.of(new NodeId(1))));
            cluster.commit("two");
            assertThat(entriesReadOn(follower).stream().distinct()).containsExactly("one", "two");
        }
    }

    /** That ends the rest of the watches on the log's progress and on the disk. */
    @Test
    void tellsLeaderAndFollowerOfEachEntry() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", List.of());
            cluster.commit("one");
            cluster.start(2, "n2", seeds(1));
            awaitVoters(cluster, 1, 2);
            Set<NodeId> told = ConcurrentHashMap.newKeySet();
            cluster.running().forEach((id, one) -> one.node().onEntry(() -> told.add(id)));

            cluster.commit("two");

            assertThat(told).containsExactlyInAnyOrder(new NodeId(1), new NodeId(2));
        }
    }

    @Test
    void followersLearnOfACommitBeforeTheNextHeartbeat() throws IOException {
        // Goal: what is committed shows on all nodes at once. Method: heartbeats that are 15 s apart.
        try (TestCluster cluster = new TestCluster(home, 1000, 3, Duration.ofSeconds(30))) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, seeds(1));
            }
            awaitVoters(cluster, 1, 2, 3);
            cluster.commit("one");

            await().atMost(Duration.ofSeconds(10))
                    .untilAsserted(() -> assertThat(cluster.running().values())
                            .allSatisfy(
                                    one -> assertThat(one.applier().entries()).containsExactly("one")));
        }
    }

    @Test
    void tellsOfACommitWhenTheExpectedEntryStaysAway() throws IOException {
        // Goal: the last mail of a stream shows on all nodes. Method: heartbeats that are 15 s apart, and a promise
        // that is not kept.
        try (TestCluster cluster = new TestCluster(home, 1000, 3, Duration.ofSeconds(30))) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, seeds(1));
            }
            awaitVoters(cluster, 1, 2, 3);
            cluster.commit("one");

            cluster.awaitLeader().node().log().expectMoreWithin(Duration.ofSeconds(1));
            cluster.commit("two");

            await().atMost(Duration.ofSeconds(10))
                    .untilAsserted(() -> assertThat(cluster.running().values())
                            .allSatisfy(
                                    one -> assertThat(one.applier().entries()).containsExactly("one", "two")));
        }
    }

    @Test
    void leavesRatisNoThreadThatLooksForPauses() throws IOException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", List.of());
            cluster.commit("one");

            assertThat(Thread.getAllStackTraces().keySet())
                    .filteredOn(thread -> !before.contains(thread))
                    .extracting(Thread::getName)
                    .noneMatch(name -> name.startsWith("JvmPauseMonitor"));
        }
    }

    @Test
    void formsAloneAtOnceAndBringsALateNodeUpBySnapshot() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 20)) {
            cluster.start(1, "n1", List.of());
            awaitVoters(cluster, 1);
            List<String> entries = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                entries.add("entry " + i);
                cluster.commit(entries.getLast());
            }

            cluster.start(2, "n2", seeds(1));

            awaitVoters(cluster, 1, 2);
            cluster.awaitEntries(entries.toArray(String[]::new));
            await().atMost(LONG)
                    .until(() -> Objects.requireNonNull(cluster.running().get(new NodeId(2)))
                                    .node()
                                    .status()
                                    .role()
                            == LogStatus.Role.FOLLOWER);
            cluster.commit("after");
            entries.add("after");
            cluster.awaitEntries(entries.toArray(String[]::new));
        }
    }

    /** Each entry fills a segment. The term goes on, and nothing is written after the restart, so no further segment is closed. */
    @Test
    void replaysItsLogWithoutKeepingItOnTheHeap() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", List.of());
            awaitVoters(cluster, 1);
            cluster.kind = ReplicaKind.READ_ONLY;
            ListApplier applier = cluster.start(2, "n2", seeds(1)).applier();
            for (int entry = 0; entry < 7; entry++) {
                cluster.commit(Integer.toString(entry).repeat(4_300_000));
            }
            await().atMost(LONG).until(() -> applier.entries().size() >= 7);
            cluster.stop(2);
            Files.delete(home.resolve("n2/store/list")); // What is applied already would not be read.

            RaftNode again = cluster.start(2, "n2", seeds(1)).node();

            RatisLog ratis = (RatisLog) assertThat(again).extracting("ratis").actual();
            RaftServer.Division division = await().atMost(LONG).until(ratis::division, Objects::nonNull);
            await().atMost(LONG)
                    .until(() -> ratis.passedIndex() >= applier.lastApplied().index());
            await().atMost(LONG)
                    .untilAsserted(() ->
                            assertThat(LogCache.segments(division.getRaftLog())).isLessThan(6));
        }
    }
}
