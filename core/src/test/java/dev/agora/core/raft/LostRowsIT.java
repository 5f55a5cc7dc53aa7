package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without peers after a power failure, which took what its store had not written to the disk yet: the log has it. */
class LostRowsIT {
    private static final List<HostPort> ALONE = List.of();

    @TempDir
    private Path home = Path.of("");

    @Test
    void nodeAloneAppliesAgainAllThatItHadAcknowledged() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            TestCluster.Running before = cluster.start(1, "n1", ALONE);
            cluster.commit("one");
            cluster.awaitEntries("one");
            Path rows = home.resolve("n1").resolve("store").resolve("list");
            Path older = Files.copy(rows, home.resolve("older"));
            cluster.commit("two", "three");
            cluster.awaitEntries("one", "two", "three");
            assertThat(before.applier().entries()).hasSize(3);
            cluster.stop(1);
            Files.copy(older, rows, StandardCopyOption.REPLACE_EXISTING);

            TestCluster.Running after = cluster.start(1, "n1", ALONE);

            assertThat(after.applier().entries()).containsExactly("one");
            cluster.awaitEntries("one", "two", "three");
            assertThat(after.applier().entries()).hasSize(3);
        }
    }

    @Test
    void appliesLaterSegmentsThoughAnOldOneIsDamaged() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            writeTwoSegments(cluster);
            damage("first");

            cluster.start(1, "n1", ALONE);

            cluster.commit("third");
            cluster.awaitEntries("first", "second", "third");
        }
    }

    @Test
    void keepsALogThatCannotBeReadToItsEnd() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            writeTwoSegments(cluster);
            damage("second");

            cluster.start(1, "n1", ALONE);

            cluster.commit("third");
            assertThat(home.resolve("n1")).isDirectoryRecursivelyContaining("glob:**/damaged-*/*/current/log_*");
        }
    }

    /** Each term has a segment of its own. The store lacks the entry in the second. */
    private void writeTwoSegments(TestCluster cluster) throws IOException {
        cluster.start(1, "n1", ALONE);
        cluster.commit("first");
        cluster.stop(1);
        Path rows = home.resolve("n1/store/list");
        String older = Files.readString(rows);
        cluster.start(1, "n1", ALONE);
        cluster.commit("second");
        cluster.stop(1);
        Files.writeString(rows, older);
    }

    private void damage(String entry) throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("n1/raft"))) {
            for (Path segment : files.filter(
                            file -> file.getFileName().toString().startsWith("log_"))
                    .toList()) {
                String bytes = Files.readString(segment, StandardCharsets.ISO_8859_1);
                Files.writeString(
                        segment, bytes.replace(entry, "?".repeat(entry.length())), StandardCharsets.ISO_8859_1);
            }
        }
    }
}
