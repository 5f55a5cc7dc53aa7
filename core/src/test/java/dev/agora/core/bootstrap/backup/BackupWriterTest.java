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
    private static final BackupWriter.Offer TABLE = new BackupWriter.Offer("store/table", 1, 0);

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
    void freesTheRoomOfFailedAndKilledRunsAndKeepsTheFormerBackup() throws IOException {
        backUpTable();
        Files.createFile(Files.createDirectory(home.resolve("state-2")).resolve("killed"));

        try (BackupWriter failing = begin()) {
            assertThat(home.resolve("state-2/killed")).doesNotExist();
            failing.write(new BackupWriter.Offer("store/failed", 1, 0), output -> output.write(0));
        }

        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.filter(Files::isRegularFile)
                            .map(file -> home.relativize(file).toString()))
                    .containsExactlyInAnyOrder("SHA256SUMS", "backup.lock", "state-1/table");
        }
    }

    @Test
    void keepsABackupWhoseListAShareHasNotRenamed() throws IOException {
        backUpTable();
        Files.move(home.resolve("SHA256SUMS"), home.resolve("state-1/incoming-1"));

        begin().close();

        assertThat(home.resolve("state-1/table")).exists();
        assertThat(new BackupDirectory(home).checkOwnSum()).isEmpty();
    }

    @Test
    void namesFilesOnlyOnceTheyAreSyncedTogether() throws IOException {
        try (BackupWriter writer = begin()) {
            for (int number = 0; number <= BackupWriter.MOST_UNSAVED; number++) {
                assertThat(Files.exists(home.resolve("state-1/table0"))).isEqualTo(number == BackupWriter.MOST_UNSAVED);
                writer.write(new BackupWriter.Offer("store/table" + number, 1, 0), output -> output.write(0));
            }
            writer.commit();
        }

        assertThat(home.resolve("state-1").toFile().list())
                .hasSize(BackupWriter.MOST_UNSAVED + 1)
                .allMatch(name -> name.startsWith("table"));
    }

    @Test
    void keepsTheLargeMessagesOfAFailedRunForTheNextOne() throws IOException {
        BackupWriter.Offer blob = blob(new byte[] {1});
        try (BackupWriter failing = begin()) {
            failing.write(blob, output -> output.write(1));
        }

        try (BackupWriter next = begin()) {
            assertThat(next.has(blob)).isTrue();
        }
    }

    /** The lock's file is replaced, so that the second writer has a lock of its own, as on a share without common locks. */
    @Test
    void givesWayToASecondWriterThatItsLockDidNotStop() throws IOException {
        backUpTable();
        try (BackupWriter first = begin()) {
            assertThat(first.has(TABLE)).isTrue();
            Files.delete(home.resolve(BackupLock.FILE));
            try (BackupWriter second = begin()) {
                assertThatThrownBy(first::commit).hasMessageContaining("another backup has begun");
                assertThat(home.resolve("state-1/table")).exists();

                assertThat(second.has(TABLE)).isTrue();
                second.commit();
            }
        }

        assertThat(home.resolve("state-2/table")).exists();
        assertThat(new BackupDirectory(home).checkOwnSum()).isEmpty();
    }

    @Test
    void takesNoDigestFromADamagedList() throws IOException {
        backUpTable();
        Path list = home.resolve(BackupDirectory.SUMS);
        Files.writeString(list, Files.readString(list).replaceFirst("\\p{XDigit}{64}  ", "0".repeat(64) + "  "));

        try (BackupWriter writer = begin()) {
            assertThat(writer.has(TABLE)).isFalse();
            assertThat(home.resolve("state-1/table")).exists();
        }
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

    private void backUpTable() throws IOException {
        try (BackupWriter writer = begin()) {
            writer.write(TABLE, output -> output.write(0));
            writer.commit();
        }
    }

    private static BackupWriter.Offer blob(byte[] bytes) {
        String digest = HexFormat.of().formatHex(Sha256.of(bytes));
        return new BackupWriter.Offer("blobs/" + digest.substring(0, 2) + "/" + digest.substring(2), bytes.length, 0);
    }

    /** A backup of one blob; returns its file. */
    private Path backUp(String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        String name = blob(bytes).name();
        try (BackupWriter writer = begin()) {
            writer.write(blob(bytes), output -> output.write(bytes));
            writer.commit();
        }
        assertThat(home.resolve(name)).hasContent(text);
        return home.resolve(name);
    }
}
