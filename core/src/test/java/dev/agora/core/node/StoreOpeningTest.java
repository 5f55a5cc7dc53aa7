package dev.agora.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.NodeId;
import dev.agora.core.node.replica.DataDisk;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.rocks.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start does about a store that cannot be read, and about the search index beside it. */
final class StoreOpeningTest {
    @TempDir
    private Path data = Path.of("");

    private DataDirectory directory;

    @BeforeEach
    void fill() throws IOException {
        directory = DataDirectory.open(data, Optional.empty(), new NodeId(1), RandomSource.secure());
        try (RocksStore store = open()) {
            store.skip(new LogApplier.AppliedEntry(1, 1));
        }
        Files.createFile(
                Files.createDirectory(data.resolve(DataDirectory.SEARCH)).resolve("segments_1"));
    }

    @AfterEach
    void close() throws IOException {
        directory.close();
    }

    @Test
    void keepsTheIndexOfASoundStore() throws IOException {
        open().close();

        assertThat(data.resolve(DataDirectory.SEARCH)).isNotEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"store/db-1/CURRENT", "store/ACTIVE"})
    void beginsStoreAndIndexAnewAfterABadSectorIn(String name) throws IOException {
        Path file = data.resolve(name);
        Files.deleteIfExists(file);
        Files.createSymbolicLink(file, Path.of("/proc/self/mem")); // Reading its first byte fails with EIO.

        try (RocksStore store = open()) {
            assertThat(store.appliedIndex()).isZero();
        }
        assertThat(data.resolve(DataDirectory.SEARCH)).isEmptyDirectory();
    }

    private RocksStore open() throws IOException {
        return StoreOpening.open(DataDisk.of(data), directory, (_, _, _) -> {}, WallClock.system());
    }
}
