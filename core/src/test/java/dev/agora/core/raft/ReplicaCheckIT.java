package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.log.LogStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of a replica whose log is not what it was, and of a listener that is given a vote: real nodes in one process. */
class ReplicaCheckIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    @TempDir
    private Path home = Path.of("");

    @Test
    void nodeWhoseLogWasShortenedComesBackAsANewPeerWithAllEntries() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one", "two", "three");
            cluster.awaitEntries("one", "two", "three");
            DataId before = directory(cluster, 3).identity().data();
            awaitMarked(cluster, 3, before);
            cluster.stop(3);
            shorten(home.resolve("n3"));

            cluster.start(3, "n3", SEEDS);

            cluster.awaitEntries("one", "two", "three");
            await().atMost(LONG)
                    .until(() -> Optional.ofNullable(
                                    cluster.running().get(new NodeId(3))) // Absent while it starts again.
                            .filter(one -> !one.directory().identity().data().equals(before))
                            .isPresent());
            cluster.awaitEntries("one", "two", "three");
            awaitVoters(cluster, 3, 3);
            await().atMost(LONG).until(() -> status(cluster, 3).role() == LogStatus.Role.FOLLOWER);
            cluster.commit("four");
            cluster.awaitEntries("one", "two", "three", "four");
        }
    }

    @Test
    void nodeWhoseStoreCannotBeReadAnyMoreTakesTheDataOfTheOthers() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one", "two");
            cluster.awaitEntries("one", "two");
            awaitVoters(cluster, 3, 3);
            DataId before = directory(cluster, 3).identity().data();

            Objects.requireNonNull(cluster.running().get(new NodeId(3)))
                    .applier()
                    .damage("a block is damaged");

            await().atMost(LONG)
                    .until(() -> Optional.ofNullable(cluster.running().get(new NodeId(3)))
                            .filter(one -> !one.directory().identity().data().equals(before))
                            .isPresent());
            cluster.commit("three");
            cluster.awaitEntries("one", "two", "three");
        }
    }

    @Test
    void twoNodesWithDamagedStoresDoNotCountOnEachOther() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one");
            awaitVoters(cluster, 3, 3);
            List<DataId> before = dataOfAll(cluster);

            for (int id = 2; id <= 3; id++) {
                Objects.requireNonNull(cluster.running().get(new NodeId(id)))
                        .applier()
                        .damage("a block is damaged");
            }

            cluster.commit("two", "three", "four", "five");
            cluster.awaitEntries("one", "two", "three", "four", "five");
            assertThat(dataOfAll(cluster)).isEqualTo(before);
        }
    }

    /** The leader is the one whose word a node waits for when it comes back. */
    @Test
    void nodeComesBackWhileTheLeaderIsDamagedAndThenTheLeaderIsMended() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one");
            cluster.awaitEntries("one");
            awaitVoters(cluster, 3, 3);
            int leader = cluster.awaitLeader().id().value();
            int away = leader % 3 + 1;
            DataId before = directory(cluster, leader).identity().data();
            cluster.stop(away);
            Objects.requireNonNull(cluster.running().get(new NodeId(leader)))
                    .applier()
                    .damage("a block is damaged");
            cluster.commit("two");

            cluster.start(away, "n" + away, SEEDS);

            await().atMost(LONG)
                    .until(() -> Optional.ofNullable(cluster.running().get(new NodeId(leader)))
                            .filter(one -> !one.directory().identity().data().equals(before))
                            .isPresent());
            cluster.commit("three");
            cluster.awaitEntries("one", "two", "three");
        }
    }

    @Test
    void damagedLeaderThatCannotBeSparedLetsTheSoundNodeLead() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one");
            awaitVoters(cluster, 3, 3);
            int leader = cluster.awaitLeader().id().value();
            int sound = leader % 3 + 1;
            cluster.stop(sound % 3 + 1);

            Objects.requireNonNull(cluster.running().get(new NodeId(leader)))
                    .applier()
                    .damage("a block is damaged");

            await().atMost(LONG.multipliedBy(3))
                    .untilAsserted(
                            () -> assertThat(status(cluster, sound).role()).isEqualTo(LogStatus.Role.LEADER));
        }
    }

    private static List<DataId> dataOfAll(TestCluster cluster) {
        return cluster.running().values().stream()
                .map(one -> one.directory().identity().data())
                .toList();
    }

    @Test
    void nodeWhoseLogIsWholeKeepsItsIdentity() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", List.of());
            cluster.commit("one");
            DataId before = directory(cluster, 1).identity().data();
            cluster.stop(1);
            cluster.start(1, "n1", List.of());

            cluster.commit("two");
            assertThat(directory(cluster, 1).identity().data()).isEqualTo(before);
        }
    }

    @Test
    void listenerThatIsGivenAVoteBecomesAFollowerWithoutARestart() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(home, 1000, 3)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one");
            awaitVoters(cluster, 1, 3);
            cluster.start(4, "n4", SEEDS);
            await().atMost(LONG).until(() -> status(cluster, 4).role() == LogStatus.Role.LISTENER);
            NodeId leader = cluster.awaitLeader().id();
            int gone = leader.value() == 3 ? 2 : 3;

            cluster.stop(gone);
            node(cluster, 4).remove(new NodeId(gone), LONG);

            await().atMost(LONG).until(() -> status(cluster, 4).role() == LogStatus.Role.FOLLOWER);

            cluster.commit("two");
            cluster.awaitEntries("one", "two");
        }
    }

    /** Ratis takes a listener for a new member for ever, and stops sending to all new members when one of them is silent. */
    @Test
    void feedsAListenerThatWasAwayWhileAnotherNodeJoined() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000, 1)) {
            cluster.start(1, "n1", List.of());
            cluster.commit("one");
            cluster.start(2, "n2", SEEDS);
            await().atMost(LONG).until(() -> status(cluster, 2).role() == LogStatus.Role.LISTENER);
            cluster.stop(2);
            Duration longerThanAnElection = Duration.ofSeconds(1);
            await().during(longerThanAnElection)
                    .until(() -> status(cluster, 1).listeners().size() == 1);
            cluster.start(3, "n3", SEEDS);
            await().atMost(LONG).until(() -> status(cluster, 3).role() == LogStatus.Role.LISTENER);

            cluster.start(2, "n2", SEEDS);
            cluster.commit("two");

            cluster.awaitEntries("one", "two");
        }
    }

    @Test
    void leaderThatLeavesHandsOverAndIsNotAVoterAnyMore() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one");
            awaitVoters(cluster, 1, 3);
            NodeId first = cluster.awaitLeader().id();

            node(cluster, first.value()).leave(LONG);

            cluster.stop(first.value());
            int other = first.value() == 1 ? 2 : 1;
            await().atMost(LONG).until(() -> !status(cluster, other).voters().contains(first));
            cluster.commit("two");
            cluster.awaitEntries("one", "two");
        }
    }

    @Test
    void refusesARemovedVoterAfterTheLeaderHasRestarted() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            cluster.commit("one");
            awaitVoters(cluster, 1, 3);
            cluster.awaitEntries("one");
            cluster.stop(3);
            node(cluster, 1).remove(new NodeId(3), LONG);
            for (int id = 1; id <= 2; id++) {
                cluster.stop(id);
                cluster.start(id, "n" + id, SEEDS);
            }

            RaftNode removed = cluster.start(3, "n3", SEEDS).node();

            await().atMost(LONG)
                    .untilAsserted(() -> assertThat(removed.readiness().now().toString())
                            .contains("node 3 was removed from the cluster"));
            assertThat(removed.removal()).succeedsWithin(LONG);
            assertThat(status(cluster, 1).voters()).doesNotContain(new NodeId(3));
        }
    }

    /** Waits until a node has noted that all it applied is on disk, as it does with each heartbeat. */
    private void awaitMarked(TestCluster cluster, int id, DataId data) {
        long last = Objects.requireNonNull(cluster.running().get(new NodeId(id)))
                .applier()
                .lastApplied()
                .index();
        await().atMost(LONG)
                .until(() -> LogMark.read(home.resolve("n" + id), data)
                        .filter(found -> found.marked().index() >= last)
                        .isPresent());
    }

    private static void shorten(Path node) throws IOException {
        try (Stream<Path> files = Files.walk(node.resolve("raft"))) {
            Path segment = files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .max((one, other) ->
                            Long.compare(one.toFile().length(), other.toFile().length()))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(segment);
            Files.write(segment, Arrays.copyOf(bytes, content(bytes) / 2));
        }
    }

    private static int content(byte[] bytes) {
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static DataDirectory directory(TestCluster cluster, int id) {
        return Objects.requireNonNull(cluster.running().get(new NodeId(id))).directory();
    }

    private static RaftNode node(TestCluster cluster, int id) {
        return Objects.requireNonNull(cluster.running().get(new NodeId(id))).node();
    }

    private static LogStatus status(TestCluster cluster, int id) {
        return Objects.requireNonNull(cluster.running().get(new NodeId(id)))
                .node()
                .status();
    }

    private static void awaitVoters(TestCluster cluster, int viewer, int count) {
        await().atMost(LONG).until(() -> status(cluster, viewer).voters().size() == count);
    }
}
