package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.log.CheckpointStorage;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories of which single parts were removed or put back, under real nodes of one process. */
class LostFilesIT {
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final int SNAPSHOT_ENTRIES = 5;

    private final List<String> committed = new ArrayList<>();
    private Path home;
    private TestCluster cluster;

    @BeforeEach
    void prepare(@TempDir Path folder) {
        home = folder;
        cluster = new TestCluster(home, SNAPSHOT_ENTRIES);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    @Test
    void goesOnFromTheStoresWhenAllLogsWereRemoved() throws IOException {
        start(1, 2);
        commit(1);
        for (int id = 1; id <= 2; id++) {
            cluster.stop(id);
            DurableFiles.deleteTree(group(id));
        }

        start(1, 2);

        commit(1);
    }

    @Test
    void goesOnWithoutTheSnapshotThatItsLogFollows() throws IOException {
        beginSecondEpoch();
        commit(1);
        cluster.stop(1);
        DurableFiles.deleteTree(group(1).resolve("sm"));

        cluster.start(1, "n1", List.of());

        commit(1);
    }

    @Test
    void replacesAStoreFromBeforeItsEpoch() throws IOException {
        String older = beginSecondEpoch();
        cluster.stop(1);
        Files.writeString(home.resolve("n1/store/list"), older);

        TestCluster.Running node = cluster.start(1, "n1", List.of());

        commit(1);
        assertThat(node.applier().epoch()).isPositive();
    }

    @Test
    void doesNotTakeItselfForAloneWhenItsLogNamesNoVoters() throws IOException {
        ListApplier state = cluster.start(1, "n1", List.of()).applier();
        cluster.awaitLeader();
        start(2);
        commit(1);
        cluster.close();
        // As after a purge, a snapshot has all entries. Only a file beside the log named the voters.
        DurableFiles.deleteTree(group(1).resolve("current"));
        state.checkpoint(group(1).resolve("sm")
                .resolve(CheckpointStorage.name(
                        state.lastApplied().term(), state.lastApplied().index())));

        Standing own =
                cluster.start(1, "n1", List.of()).node().recovery().standings().getFirst();

        assertThat(own.stage()).isEqualTo(Standing.Stage.DOUBT);
        assertThat(own.voters()).hasSize(2);
    }

    /** Only {@code raft-meta.conf} names the voters then, and it has no checksum. */
    @Test
    void doubtsDamagedNamesOfTheVotersBehindASnapshot() throws IOException {
        start(1, 2);
        commit(1);
        TestCluster.Running second = Objects.requireNonNull(cluster.running().get(new NodeId(2)));
        Path data = second.directory().path();
        await().atMost(LONG)
                .until(() -> LogMark.open(data, second.directory().identity().data())
                                .now()
                                .voters()
                                .all()
                                .size()
                        == 2);
        cluster.close();
        for (Path segment : DurableFiles.entries(group(2).resolve("current"), "log_*")) {
            Files.delete(segment);
        }
        AppliedEntry last = second.applier().lastApplied();
        second.applier().checkpoint(group(2).resolve("sm").resolve(CheckpointStorage.name(last.term(), last.index())));
        Path members = group(2).resolve("current/raft-meta.conf");
        String own = PeerNames.peerId(second.directory().identity().founder()).toString();
        String text = Files.readString(members, StandardCharsets.ISO_8859_1);
        Files.writeString(members, text.replace(own, "6" + own.substring(1)), StandardCharsets.ISO_8859_1);

        Standing standing =
                cluster.start(2, "n2", SEEDS).node().recovery().standings().getFirst();

        assertThat(standing.stage()).isEqualTo(Standing.Stage.DOUBT);
        assertThat(standing.voters()).extracting(voter -> voter.node().value()).containsExactly(1, 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-meta", "raft-meta.conf"})
    void goesOnWithABadSectorInAFileBesideItsLog(String name) throws IOException {
        cluster.start(1, "n1", List.of());
        commit(1);
        cluster.stop(1);
        Path file = group(1).resolve("current").resolve(name);
        Files.delete(file);
        Files.createSymbolicLink(file, Path.of("/proc/self/mem")); // Reading its first byte fails with EIO.

        cluster.start(1, "n1", List.of());

        commit(1);
    }

    /** As a kill during an install leaves it: the new snapshot is in place, and the old log still open. */
    @Test
    void appendsBehindASnapshotThatHasOvertakenItsLog() throws IOException {
        start(1, 2, 3);
        commit(1);
        int leader = cluster.awaitLeader().id().value();
        int follower = leader % 3 + 1;
        int third = 6 - leader - follower;
        cluster.stop(follower);
        commit(3 * SNAPSHOT_ENTRIES);
        cluster.stop(third);
        DurableFiles.deleteTree(group(follower).resolve("sm"));
        Files.move(group(third).resolve("sm"), group(follower).resolve("sm"));

        start(follower);

        commit(1);
    }

    /** A lone node's log then begins behind a snapshot. Returns its store as it was before. */
    private String beginSecondEpoch() throws IOException {
        cluster.start(1, "n1", List.of());
        commit(1);
        cluster.stop(1);
        String older = Files.readString(home.resolve("n1/store/list"));
        DurableFiles.deleteTree(group(1));
        cluster.start(1, "n1", List.of());
        cluster.awaitLeader();
        return older;
    }

    private void start(int... ids) throws IOException {
        for (int id : ids) {
            cluster.start(id, "n" + id, SEEDS);
        }
        int nodes = cluster.running().size();
        await().atMost(LONG)
                .until(() -> cluster.awaitLeader().node().status().voters().size() >= nodes);
    }

    /** Commits so many more entries, and waits until all nodes that run have all. */
    private void commit(int entries) {
        for (int count = 0; count < entries; count++) {
            committed.add("entry " + committed.size());
            cluster.commit(committed.getLast());
        }
        cluster.awaitEntries(committed.toArray(String[]::new));
    }

    private Path group(int id) throws IOException {
        return DurableFiles.entries(home.resolve("n" + id).resolve("raft")).getFirst();
    }
}
