package dev.agora.core.bootstrap.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.agora.core.model.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a directory holds after a second backup. */
final class BackupWriterTest {
    @TempDir
    private Path home = Path.of("");

    @Test
    void messageThatTheClusterNoLongerHasLeavesTheBackup() throws IOException {
        Path first = backUp("the first large message");

        Path second = backUp("the second one");

        assertThat(first).doesNotExist();
        assertThat(second).hasContent("the second one");
        new BackupDirectory(home)
                .each((name, digest) -> assertThat(home.resolve(name)).exists());
    }

    @Test
    void freesTheRoomOfInterruptedRunsAndKeepsTheFormerBackup() throws IOException {
        for (String table : List.of("former", "interrupted", "interrupted-again")) {
            try (BackupWriter writer = begin()) {
                writer.write(new BackupWriter.Offer("store/" + table, 1, 0), output -> output.write(0));
                if (table.equals("former")) {
                    writer.commit();
                }
            }
        }

        try (BackupWriter _ = begin();
                Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> home.relativize(file).toString()))
                    .containsExactlyInAnyOrder("SHA256SUMS", "SHA256SUMS.new", "backup.lock", "state-1/former");
        }
    }

    @Test
    void namesFilesOnlyOnceTheyAreSyncedTogether() throws IOException {
        try (BackupWriter writer = begin()) {
            for (int number = 0; number <= BackupWriter.MOST_UNSAVED; number++) {
                assertThat(Files.exists(home.resolve("state-1/table0"))).isEqualTo(number == BackupWriter.MOST_UNSAVED);
                writer.write(new BackupWriter.Offer("store/table" + number, 1, 0), output -> output.write(0));
            }
        }

        assertThat(home.resolve("state-1").toFile().list())
                .as("also the last one, for the next attempt")
                .hasSize(BackupWriter.MOST_UNSAVED + 1)
                .allMatch(name -> name.startsWith("table"));
    }

    @Test
    void removesNothingThatALabelNames(@TempDir Path etc) throws IOException {
        Path passwd = Files.createFile(etc.resolve("passwd"));
        backUp("one");
        Map<String, String> label = new BackupDirectory(home).label();
        label.put("z", "\n" + "0".repeat(64) + "  blobs/../" + home.relativize(etc) + "/x");

        Throwable refusal = catchThrowable(() -> {
            try (BackupWriter writer = new BackupWriter(new BackupDirectory(home), label)) {
                writer.commit();
            }
        });

        assertThat(passwd).exists();
        assertThat(refusal).hasMessageContaining("control character");
    }

    @Test
    void removesNothingThroughALink(@TempDir Path etc) throws IOException {
        Path passwd = Files.createFile(etc.resolve("passwd"));
        backUp("one");
        Files.createSymbolicLink(home.resolve("blobs/00"), etc);

        Throwable refusal = catchThrowable(() -> backUp("two"));

        assertThat(passwd).exists();
        assertThat(refusal).hasMessageContaining("blobs/00 is a link");
    }

    @Test
    void takesNoNameThatLeadsOutside() throws IOException {
        Files.writeString(home.resolve("SHA256SUMS"), "0".repeat(64) + "  state-1/../../etc/shadow\n");

        assertThatThrownBy(() -> new BackupDirectory(home).each((_, _) -> {})).hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> new BackupWriter.Offer("blobs/../../etc/shadow", 0, 0))
                .hasMessageContaining("no file of a backup");
    }

    @Test
    void refusesASecondWriter() throws IOException {
        try (BackupWriter _ = begin()) {
            assertThatThrownBy(this::begin).hasMessageContaining("another backup is being written");
        }

        assertThat(backUp("after one that was interrupted")).exists();
    }

    @Test
    void keepsTheBackupOfAnotherClusterThatHasLostItsList() throws IOException {
        Path blob = backUp("the last copy");
        Files.delete(home.resolve(BackupDirectory.SUMS));

        assertThatThrownBy(() -> new BackupWriter(new BackupDirectory(home), Map.of("cluster", "an empty one")))
                .hasMessageContaining("holds a backup of cluster");

        assertThat(blob).exists();
    }

    @Test
    void refusesADirectoryWhoseFilesItWouldRemove() throws IOException {
        Files.createDirectories(home.resolve("blobs/ab"));
        Files.createFile(home.resolve("lock")); // As in the data directory of a node.

        assertThatThrownBy(this::begin).hasMessageContaining("name a new directory");
    }

    @Test
    void hidesMailFromOtherUsersInADirectoryThatExists() throws IOException {
        Path blob = backUp("private");

        for (Path folder : List.of(blob.getParent(), home.resolve("state-1"))) {
            assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        }
    }

    @Test
    void leavesAloneWhatFileBrowsersPutAmongTheMessages() throws IOException {
        Path first = backUp("the first large message");
        Files.createFile(home.resolve("blobs/.DS_Store"));
        Files.createDirectories(first.resolveSibling("@eaDir/thumbnails"));

        backUp("the second one");

        assertThat(first).doesNotExist();
    }

    private BackupWriter begin() throws IOException {
        return new BackupWriter(new BackupDirectory(home), Map.of("cluster", "any"));
    }

    /** A backup of one blob; returns its file. */
    private Path backUp(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        String digest = HexFormat.of().formatHex(Sha256.of(bytes));
        String name = "blobs/" + digest.substring(0, 2) + "/" + digest.substring(2);
        try (BackupWriter writer = begin()) {
            writer.write(new BackupWriter.Offer(name, bytes.length, 0), output -> output.write(bytes));
            writer.commit();
        }
        assertThat(home.resolve(name)).hasContent(text);
        return home.resolve(name);
    }
}
