package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks that were lost, copied, rolled back and moved under real nodes of one process: no entry that was committed is ever missing. */
class RecoveryIT {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    @TempDir
    private Path home = Path.of("");

    @Test
    void electsNobodyFromAnOldCopyOfADirectory() throws IOException {
        // Goal: the restored copy of one follower and a stale other one must not elect a leader that lacks what was
        // committed meanwhile.
        // Method: node 2 stops, node 1's directory is copied, entries are committed by 1 and 3, both stop, the copy is
        // restored, 1 and 2 start.
        try (TestCluster cluster = three()) {
            cluster.commit("before");
            cluster.awaitEntries("before");
            int kept = leader(cluster);
            int restored = kept == 1 ? 2 : 1;
            int stale = 6 - kept - restored;
            cluster.stop(stale);
            cluster.stop(restored);
            Folders.copy(home.resolve("n" + restored), home.resolve("backup"));
            cluster.start(restored, "n" + restored, SEEDS);
            cluster.commit("acknowledged");
            cluster.awaitEntries("before", "acknowledged");
            cluster.stop(restored);
            cluster.stop(kept);

            cluster.start(stale, "n" + stale, SEEDS);
            cluster.start(restored, "backup", SEEDS);

            await().during(Duration.ofSeconds(3))
                    .atMost(LONG)
                    .until(() -> cluster.leader().isEmpty());
            assertThat(standings(cluster, restored))
                    .anySatisfy(standing -> assertThat(standing.stage()).isEqualTo(Standing.Stage.DOUBT));
            cluster.start(kept, "n" + kept, SEEDS);
            cluster.awaitEntries("before", "acknowledged");
            awaitVoters(cluster, 3);
        }
    }

    @Test
    void followsTheOthersWithACopyFromBeforeTheClusterGrew() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", List.of());
            cluster.commit("alone");
            cluster.stop(1);
            Folders.copy(home.resolve("n1"), home.resolve("backup"));
            cluster.start(1, "n1", List.of());
            cluster.start(2, "n2", SEEDS);
            cluster.start(3, "n3", SEEDS);
            awaitVoters(cluster, 3);
            cluster.commit("together");
            cluster.stop(1);
            cluster.commit("without it");

            cluster.start(1, "backup", List.of());

            cluster.awaitEntries("alone", "together", "without it");
        }
    }

    @Test
    void takesBackAVoterThatWasRemovedWhileItWasAway() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.deadVoterTimeout = Duration.ofSeconds(1);
            for (int id = 1; id <= 4; id++) {
                cluster.start(id, "n" + id, SEEDS);
            }
            awaitVoters(cluster, 4);
            cluster.stop(4);
            awaitVoters(cluster, 3);
            cluster.commit("meanwhile");

            cluster.start(4, "n4", SEEDS);

            cluster.awaitEntries("meanwhile");
            awaitVoters(cluster, 4);
        }
    }

    /** Its state has skipped ids that the others give out. */
    @Test
    void setsAsideAReplicaWhoseNewEpochWasBrokenOff() throws IOException {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            cluster.awaitEntries("one");
            Founder before = directory(cluster, 3).identity().founder();
            ListApplier state = node(cluster, 3).applier();
            cluster.stop(3);
            state.beginEpoch(Standing.nextEpoch(0, before.node()), Instant.EPOCH);
            cluster.commit("two");

            cluster.start(3, "n3", SEEDS);

            await().atMost(LONG)
                    .until(
                            () -> cluster.running().get(before.node()),
                            one -> one != null
                                    && !one.directory().identity().founder().equals(before));
            cluster.awaitEntries("one", "two");
        }
    }

    @Test
    void takesBackAMachineThatLosesItsDiskAgainAndAgain() throws IOException {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            for (int loss = 1; loss <= 3; loss++) {
                cluster.stop(2);
                cluster.start(2, "disk-" + loss, SEEDS);
                Founder now = directory(cluster, 2).identity().founder();
                await().atMost(LONG)
                        .untilAsserted(() -> assertThat(
                                        standings(cluster, 1).getFirst().voters())
                                .hasSize(3)
                                .contains(now));
            }
            cluster.stop(3);
            cluster.commit("two");
            cluster.awaitEntries("one", "two");
        }
    }

    /** The lost directory would be one of two voters, and no change could be committed any more. */
    @Test
    void removesNoVoterWhileAnotherOneHasLostItsDisk() throws IOException {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            int leader = leader(cluster);
            int wiped = leader % 3 + 1;
            cluster.stop(wiped);
            cluster.preparation = new CompletableFuture<>();
            cluster.start(wiped, "wiped", SEEDS);

            assertThatThrownBy(() -> node(cluster, leader).node().remove(new NodeId(6 - leader - wiped), LONG))
                    .hasMessageContaining("no majority");
        }
    }

    @Test
    void countsANodeThatJoinedLateInAMajority() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", SEEDS);
            cluster.start(2, "n2", SEEDS);
            awaitVoters(cluster, 2);
            cluster.start(3, "n3", SEEDS);
            awaitVoters(cluster, 3);

            cluster.stop(2);
            cluster.start(2, "wiped", SEEDS);
            cluster.commit("one");
            cluster.awaitEntries("one");
            cluster.stop(2);

            cluster.commit("two");
            cluster.awaitEntries("one", "two");
        }
    }

    @Test
    void takesInANodeThatIsInterruptedWhileItJoins() throws IOException {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            int joiner = leader(cluster) == 2 ? 3 : 2;
            cluster.stop(joiner);
            for (int attempt = 1; attempt <= 4; attempt++) {
                cluster.start(joiner, "wiped", SEEDS);
                await().atMost(LONG).until(() -> status(cluster, joiner).role() != LogStatus.Role.NONE);
                cluster.stop(joiner);
                await().pollDelay(Duration.ofMillis(1500)).until(() -> true);
            }

            cluster.start(joiner, "wiped", SEEDS);

            Founder now = directory(cluster, joiner).identity().founder();
            await().atMost(LONG)
                    .untilAsserted(
                            () -> assertThat(standings(cluster, 1).getFirst().voters())
                                    .contains(now));
        }
    }

    @Test
    void survivorOfTwoGoesOnAndTakesTheOtherIn() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", SEEDS);
            cluster.start(2, "n2", SEEDS);
            cluster.commit("one");
            cluster.awaitEntries("one");
            cluster.stop(2);

            cluster.start(2, "wiped", SEEDS);

            cluster.commit("two");
            cluster.awaitEntries("one", "two");
            awaitVoters(cluster, 2);
        }
    }

    @Test
    void goesOnWhenAllDirectoriesWereMovedToNewDisks() throws IOException {
        try (TestCluster cluster = three()) {
            cluster.commit("one", "two");
            cluster.awaitEntries("one", "two");
            for (int id = 1; id <= 3; id++) {
                cluster.stop(id);
                Folders.copy(home.resolve("n" + id), home.resolve("moved-" + id));
            }

            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "moved-" + id, SEEDS);
            }

            cluster.commit("three");
            cluster.awaitEntries("one", "two", "three");
            awaitVoters(cluster, 3);
        }
    }

    @Test
    void setsNoSoundCopyAsideForADamagedOne() throws IOException {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            cluster.awaitEntries("one");
            int longest = leader(cluster);
            int sound = longest % 3 + 1;
            int wiped = 6 - longest - sound;
            cluster.stop(sound);
            cluster.commit("two");
            cluster.stop(wiped);
            cluster.stop(longest);
            for (int id : List.of(longest, sound)) {
                Folders.copy(home.resolve("n" + id), home.resolve("moved-" + id));
                cluster.start(id, "moved-" + id, SEEDS);
            }
            node(cluster, longest).applier().isCheckDue = true;
            cluster.start(wiped, "wiped", SEEDS);

            awaitWords(cluster, longest, "reads its whole store");
            node(cluster, longest).applier().damage("a table is cut short");
            awaitWords(cluster, longest, "copy it again");

            assertThatThrownBy(() -> node(cluster, sound).node().recovery().choose(new NodeId(longest)))
                    .hasMessageContaining("a table is cut short");
            choose(cluster, sound);
            awaitVoters(cluster, 3);
            cluster.awaitEntries("one");
        }
    }

    @Test
    void goesOnAloneWhenTheFileOfItsMembersIsDamaged() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", List.of());
            cluster.commit("one");
            DataDirectory data = directory(cluster, 1);
            cluster.stop(1);
            Files.writeString(
                    data.group(data.identity().replica().orElseThrow()).resolve("current/raft-meta.conf"), "no record");

            cluster.start(1, "n1", List.of());

            cluster.commit("two");
            cluster.awaitEntries("one", "two");
        }
    }

    @Test
    void goesOnFromTheReplicaThatAnOperatorChooses() throws Exception {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            cluster.awaitEntries("one");
            cluster.stop(2);
            cluster.stop(3);
            choose(cluster, 1);

            cluster.commit("two");
            cluster.start(3, "n3", SEEDS);
            cluster.awaitEntries("one", "two");
            awaitVoters(cluster, 2);
        }
    }

    @Test
    void prefersAChosenReplicaThatMissedAnEarlierRecovery() throws Exception {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            cluster.awaitEntries("one");
            cluster.stop(1);
            cluster.stop(2);
            choose(cluster, 3);
            cluster.start(2, "n2", SEEDS);
            awaitVoters(cluster, 2);
            cluster.commit("two");
            cluster.stop(2);
            await().atMost(LONG).until(() -> cluster.leader().isEmpty());
            cluster.start(1, "n1", SEEDS);
            await().atMost(LONG).until(() -> standings(cluster, 1).size() == 2);

            choose(cluster, 1);

            cluster.commit("three");
            awaitVoters(cluster, 2);
            cluster.awaitEntries("one", "three");
        }
    }

    @Test
    void copiesTheStateOfANewEpochWhenItsLogWasRemoved() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", SEEDS);
            cluster.start(2, "n2", SEEDS);
            cluster.commit("one");
            cluster.awaitEntries("one");
            awaitVoters(cluster, 2);
            cluster.stop(2);
            DurableFiles.deleteTree(home.resolve("n2/raft"));

            cluster.start(2, "n2", SEEDS);

            cluster.commit("two");
            awaitVoters(cluster, 2);
            cluster.awaitEntries("one", "two");
            assertThat(node(cluster, 2).applier().epoch()).isPositive();
        }
    }

    @Test
    void sendsEntriesAgainThatAFollowerLostBeforeGossipToldOfThem() throws IOException {
        try (TestCluster cluster = three()) {
            cluster.commit("one");
            cluster.awaitEntries("one");
            int follower = leader(cluster) == 1 ? 2 : 1;
            DataDirectory data = directory(cluster, follower);
            Path snapshot = home.resolve("snapshot");
            cluster.isGossipLate = true;
            await().atMost(LONG).ignoreException(NoSuchFileException.class).untilAsserted(() -> {
                DurableFiles.deleteTree(snapshot);
                Folders.copy(data.path(), snapshot); // The node may replace a file meanwhile.
            });
            Files.deleteIfExists(snapshot.resolve(LogMark.FILE));
            Files.createLink(snapshot.resolve(LogMark.FILE), data.path().resolve(LogMark.FILE));
            cluster.commit("two", "three");
            cluster.awaitEntries("one", "two", "three");
            cluster.stop(follower);

            cluster.start(follower, "snapshot", SEEDS);
            cluster.isGossipLate = false;

            cluster.awaitEntries("one", "two", "three"); // No new entry comes that would show the gap.
        }
    }

    @Test
    void letsNoNodeLeaveBeforeItHasImportedWhatItSetAside() throws IOException {
        try (TestCluster cluster = three()) {
            directory(cluster, 3).loss().importWaits(Optional.of("it takes hours"));

            assertThatThrownBy(() -> node(cluster, 3).node().leave(LONG)).hasMessageContaining("not imported yet");
        }
    }

    @Test
    void checksTheSnapshotOfACopyWithoutAStoreBeforeTheClusterGoesOnFromIt() throws IOException {
        try (TestCluster cluster = three(2)) {
            cluster.commit("one");
            cluster.awaitEntries("one");
            int longest = leader(cluster);
            int sound = longest % 3 + 1;
            int wiped = 6 - longest - sound;
            cluster.stop(sound);
            cluster.commit("two", "three", "four");
            cluster.stop(wiped);
            cluster.stop(longest);
            Files.delete(home.resolve("n" + longest + "/store/list"));
            for (int id : List.of(longest, sound)) {
                Folders.copy(home.resolve("n" + id), home.resolve("moved-" + id));
                cluster.start(id, "moved-" + id, SEEDS);
            }
            ListApplier applier = node(cluster, longest).applier();
            applier.onInstall = () -> applier.isCheckDue = true;
            cluster.start(wiped, "wiped", SEEDS);

            awaitWords(cluster, longest, "reads its whole store");

            applier.isCheckDue = false;
            cluster.awaitEntries("one", "two", "three", "four");
        }
    }

    static void awaitWords(TestCluster cluster, int id, String words) {
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(
                                node(cluster, id).node().readiness().now().hindrances())
                        .anyMatch(hindrance -> hindrance.reason().contains(words)));
    }

    /** The choice is refused while any node still knows a leader. */
    static void choose(TestCluster cluster, int id) {
        await().atMost(LONG)
                .ignoreException(IOException.class)
                .untilAsserted(() -> node(cluster, id).node().recovery().choose(new NodeId(id)));
    }

    private TestCluster three() throws IOException {
        return three(1000);
    }

    private TestCluster three(int snapshotEntries) throws IOException {
        TestCluster cluster = new TestCluster(home, snapshotEntries);
        for (int id = 1; id <= 3; id++) {
            cluster.start(id, "n" + id, SEEDS);
        }
        awaitVoters(cluster, 3);
        return cluster;
    }

    private static int leader(TestCluster cluster) {
        return cluster.awaitLeader().id().value();
    }

    private static TestCluster.Running node(TestCluster cluster, int id) {
        return Objects.requireNonNull(cluster.running().get(new NodeId(id)));
    }

    static DataDirectory directory(TestCluster cluster, int id) {
        return node(cluster, id).directory();
    }

    static LogStatus status(TestCluster cluster, int id) {
        return node(cluster, id).node().status();
    }

    private static List<Standing> standings(TestCluster cluster, int id) {
        return node(cluster, id).node().recovery().standings();
    }

    static void awaitVoters(TestCluster cluster, int count) {
        await().atMost(LONG)
                .until(() -> cluster.running().values().stream()
                        .map(one -> one.node().status())
                        .allMatch(status -> status.voters().size() == count
                                && status.leader().isPresent()));
    }
}
