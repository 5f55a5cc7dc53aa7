package dev.agora.core.raft.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which large messages outlive a break of the history. */
class OrphanedBlobsTest {
    @TempDir
    private Path data = Path.of("");

    @BeforeEach
    void fill() throws IOException {
        for (String name : List.of("blobs/ab/named", "blobs/ab/orphan", "blobs/ab/aside", "aside/1/blobs/ab/aside")) {
            Files.createDirectories(data.resolve(name).resolveSibling("."));
            Files.writeString(data.resolve(name), name);
        }
    }

    @Test
    void keepsNothingWithoutABreak() throws IOException {
        assertThat(keep()).isEmpty();
    }

    @Test
    void keepsOnceWhatANewIdentityFindsAndNothingElseHolds() throws IOException {
        DataDirectory.open(data, Optional.empty(), new NodeId(1), RandomSource.secure())
                .close();

        assertThat(keep()).containsExactly("blobs/ab/orphan");

        Files.writeString(data.resolve("blobs/ab/deleted-later"), "deleted");
        assertThat(keep()).containsExactly("blobs/ab/orphan");
    }

    /** The contents of all files that are kept afterwards. */
    private List<String> keep() throws IOException {
        OrphanedBlobs.keep(data.resolve(SetAside.BLOBS), file -> !file.endsWith("named"));
        List<String> kept = new ArrayList<>();
        for (Path folder : DurableFiles.entries(data, "damaged-*")) {
            for (Path file : DurableFiles.entries(folder.resolve("blobs/ab"))) {
                kept.add(Files.readString(file));
            }
        }
        return kept;
    }
}
