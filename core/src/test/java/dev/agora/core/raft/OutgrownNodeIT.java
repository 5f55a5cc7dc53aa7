package dev.agora.core.raft;

import static dev.agora.core.raft.RecoveryIT.awaitVoters;
import static dev.agora.core.raft.RecoveryIT.awaitWords;
import static dev.agora.core.raft.RecoveryIT.choose;
import static dev.agora.core.raft.RecoveryIT.directory;
import static dev.agora.core.raft.RecoveryIT.status;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.runtime.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first node of a cluster goes back to the time when it was alone, and starts before the others (ADR 100, 101). */
class OutgrownNodeIT {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    @TempDir
    private Path home = Path.of("");

    /** It leads in a term that the others have had too, or in one that they never had. */
    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void outvotesASnapshotFromBeforeTheClusterGrewThatStartsFirst(int lastTerm) throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            cluster.start(1, "n1", List.of());
            cluster.commit("alone");
            DataDirectory alone = directory(cluster, 1);
            Path group = alone.path()
                    .relativize(alone.group(alone.identity().replica().orElseThrow()));
            cluster.stop(1);
            Folders.copy(home.resolve("n1"), home.resolve("snapshot"));
            Files.writeString(
                    home.resolve("snapshot").resolve(group).resolve("current/raft-meta"),
                    "votedFor=\nterm=" + lastTerm);
            Path mark = home.resolve("snapshot").resolve(LogMark.FILE);
            Files.delete(mark); // Unlike a copy, a snapshot keeps the time at which the mark was made.
            Files.createLink(mark, home.resolve("n1").resolve(LogMark.FILE));
            growAndStop(cluster);

            cluster.start(1, "snapshot", List.of());
            cluster.commit("for the import");
            cluster.start(2, "n2", SEEDS);
            cluster.start(3, "n3", SEEDS);

            cluster.awaitEntries("alone", "together");
        }
    }

    @Test
    void beginsNoEpochFromACopyWhileANodeThatIsAheadIsSilent() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            copyAndGrow(cluster);

            cluster.start(1, "backup", List.of());

            awaitWords(cluster, 1, "waits for node 2, which may have newer data");
        }
    }

    @Test
    void overrulesTheEpochThatACopyBeganAlone() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            letACopyLead(cluster);

            cluster.start(2, "n2", SEEDS);
            cluster.start(3, "n3", SEEDS);

            awaitVoters(cluster, 3);
            cluster.awaitEntries("alone", "together");
        }
    }

    @ParameterizedTest
    @CsvSource({"1, for the import", "2, together"})
    void letsTheOperatorChooseBetweenTheCopyAndAMinority(int chosen, String entry) throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            letACopyLead(cluster);
            cluster.start(2, "n2", SEEDS);
            awaitWords(cluster, 2, "waits for node 3");

            choose(cluster, chosen);

            awaitVoters(cluster, 2);
            cluster.awaitEntries("alone", entry);
        }
    }

    private void letACopyLead(TestCluster cluster) throws IOException {
        copyAndGrow(cluster);
        for (int id = 2; id <= 3; id++) {
            cluster.say(new NodeId(id), said -> said.withAppliedIndex(0)); // Gossip does not outlive all its nodes.
        }
        cluster.start(1, "backup", List.of());
        cluster.commit("for the import");
    }

    private void copyAndGrow(TestCluster cluster) throws IOException {
        cluster.start(1, "n1", List.of());
        cluster.commit("alone");
        cluster.stop(1);
        Folders.copy(home.resolve("n1"), home.resolve("backup"));
        growAndStop(cluster);
    }

    /** Starts the lone node 1 and two more, has them commit, and stops all. */
    private static void growAndStop(TestCluster cluster) throws IOException {
        cluster.start(1, "n1", List.of());
        cluster.start(2, "n2", SEEDS);
        cluster.start(3, "n3", SEEDS);
        awaitVoters(cluster, 3);
        cluster.commit("together");
        cluster.awaitEntries("alone", "together");
        long applied = status(cluster, 2).appliedIndex();
        await().atMost(LONG).until(() -> cluster.said(new NodeId(2)).appliedIndex() >= applied);
        for (int id = 1; id <= 3; id++) {
            cluster.stop(id);
        }
    }
}
