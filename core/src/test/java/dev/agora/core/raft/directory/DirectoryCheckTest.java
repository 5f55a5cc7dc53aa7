package dev.agora.core.raft.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.PosixProcess;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which directories a node takes for its data. */
class DirectoryCheckTest {
    private static final int OTHER_USER = 12_345;

    @TempDir
    private Path home = Path.of("");

    @Test
    void takesAnEmptyDirectoryANodesAndOneThatCanBeMade() throws IOException {
        Path mounted = Files.createDirectories(home.resolve("mounted"));
        Files.createDirectory(mounted.resolve("lost+found"));
        Files.createDirectories(mounted.resolve("old/store"));
        Path used = home.resolve("used");
        DataDirectory.open(used, Optional.empty(), new NodeId(1), RandomSource.secure())
                .close();
        Files.writeString(used.resolve("notes.txt"), "of the operator");

        assertThatCode(() -> DirectoryCheck.require(mounted)).doesNotThrowAnyException();
        assertThatCode(() -> DirectoryCheck.require(used)).doesNotThrowAnyException();
        Path link = Files.createSymbolicLink(home.resolve("link"), used);
        assertThatCode(() -> DirectoryCheck.require(link)).doesNotThrowAnyException();
        assertThatCode(() -> DirectoryCheck.require(home.resolve("new/below"))).doesNotThrowAnyException();
        assertThat(home.resolve("new")).doesNotExist();
    }

    @Test
    void refusesWhatHoldsSomethingElse() throws IOException {
        Files.createDirectory(home.resolve("photos"));
        Path file = Files.writeString(home.resolve("letter.txt"), "hello");

        assertThatThrownBy(() -> DirectoryCheck.require(home))
                .hasMessageContainingAll(home.toString(), "(letter.txt, photos)", "name an empty or a new directory");
        assertThatThrownBy(() -> DirectoryCheck.require(file)).hasMessageContaining("is a file; name a directory");
    }

    /** Root can give a directory away; anybody else finds one of root's. */
    @Test
    void refusesADirectoryOfAnotherUser() throws IOException {
        Path foreign = Path.of("/");
        if (PosixProcess.user() == 0) {
            foreign = Files.createDirectory(home.resolve("foreign"));
            Files.setAttribute(foreign, "unix:uid", OTHER_USER);
        }
        Path refused = foreign;

        assertThatThrownBy(() -> DirectoryCheck.require(refused))
                .hasMessageContainingAll("data directory " + refused + " belongs to ", "; run it as ", "chown -R");
    }

    /** The JDK's own modules are the read-only disk that each machine has. */
    @Test
    void refusesAReadOnlyDisk() {
        Path path = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/data");

        assertThatThrownBy(() -> DirectoryCheck.require(path))
                .hasMessageContainingAll("/modules/data is on a read-only disk", "mount it writable");
    }

    @Test
    void namesAPartThatIsALinkAlsoWhenItsDiskIsMissing() throws IOException {
        Files.createDirectory(home.resolve("store"));
        Files.createSymbolicLink(home.resolve("raft"), home.resolve("unmounted"));

        assertThat(DirectoryCheck.partsElsewhere(home)).containsExactly("raft");
    }
}
