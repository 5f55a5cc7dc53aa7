package dev.agora.core.raft.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rights of a data directory that was open to others. */
class PrivateFilesTest {
    private final LogLines lines = new LogLines(PrivateFiles.class.getName());

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void closeLines() {
        lines.close();
    }

    private static String rights(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static void set(Path path, String rights) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(rights));
    }

    @Test
    void closesADirectoryAndAllFilesInItAndSaysSoOnce() throws Exception {
        Path data = Files.createDirectories(home.resolve("data"));
        Path store = Files.createDirectories(data.resolve("store/db-1"));
        Path table = Files.writeString(store.resolve("000012.sst"), "rows");
        Path outside = Files.writeString(home.resolve("outside"), "of somebody else");
        Files.createSymbolicLink(data.resolve("link"), outside);
        set(data, "rwxr-xr-x");
        set(store, "rwxrwx---");
        set(table, "rw-r--r--");
        set(outside, "rw-r--r--");

        PrivateFiles.close(data).join();
        PrivateFiles.close(data).join();

        assertThat(rights(data)).isEqualTo("rwx------");
        assertThat(rights(store)).isEqualTo("rwx------");
        assertThat(rights(table)).isEqualTo("rw-------");
        assertThat(rights(outside)).isEqualTo("rw-r--r--");
        assertThat(lines.with("data directory " + data)).hasSize(1);
    }

    @Test
    void passesOverTheFileSystemsOwnFolderWithoutAWord() throws Exception {
        // On a disk of its own the folder is root's, so the node may neither read nor change it.
        Path foreign = Files.createDirectory(home.resolve("lost+found"));
        set(home, "rwx------");
        set(foreign, "---------");

        PrivateFiles.close(home).join();

        assertThat(lines.with(home.toRealPath().toString())).isEmpty();
        assertThat(rights(foreign)).isEqualTo("---------");
    }
}
