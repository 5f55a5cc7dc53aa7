package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What can be seen without a power failure; the faults {@code power-cut} and {@code power-cut-all} show the rest. */
class DurableFilesTest {
    @TempDir
    Path folder;

    @Test
    void replacesAFileByAPrivateOneAndLeavesNoOther() throws IOException {
        Path file = Files.write(folder.resolve("file"), new byte[] {1, 2, 3});

        DurableFiles.replace(file, new byte[] {4});

        assertThat(file).hasBinaryContent(new byte[] {4});
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(DurableFiles.fresh(file)).doesNotExist();
    }

    @Test
    void keepsTheOldContentWhenTheDiskIsFull() throws IOException {
        Path file = Files.write(folder.resolve("file"), new byte[] {1, 2, 3});
        Files.createSymbolicLink(DurableFiles.fresh(file), Path.of("/dev/full"));

        assertThatThrownBy(() -> DurableFiles.replace(file, new byte[] {4})).isInstanceOf(IOException.class);

        assertThat(file).hasBinaryContent(new byte[] {1, 2, 3});
        assertThat(DurableFiles.fresh(file)).doesNotExist();
    }

    @Test
    void tellsWhichOfManyFilesWasNotSynced() throws IOException {
        List<Path> files = List.of(Files.createFile(folder.resolve("file")), folder.resolve("absent"), folder);

        assertThatThrownBy(() -> DurableFiles.syncAll(files))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageEndingWith("absent");
    }

    @Test
    void syncsManyFilesThoughItsThreadIsInterrupted() {
        Thread.currentThread().interrupt();

        assertThatCode(() -> DurableFiles.syncAll(Collections.nCopies(3 * DurableFiles.SYNCS_AT_ONCE, folder)))
                .doesNotThrowAnyException();

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void deletesATreeWithoutFollowingItsLinks() throws IOException {
        Path kept =
                Files.createFile(Files.createDirectory(folder.resolve("other")).resolve("kept"));
        Path deep = Files.createDirectories(folder.resolve("tree/deep"));
        Files.createFile(deep.resolve("file"));
        Files.createSymbolicLink(deep.resolve("link"), folder.resolve("other"));

        DurableFiles.deleteTree(folder.resolve("tree"));
        DurableFiles.deleteTree(folder.resolve("absent"));

        assertThat(folder.resolve("tree")).doesNotExist();
        assertThat(kept).exists();
    }
}
