package dev.agora.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots as directories. */
class CheckpointStorageTest {
    @Test
    void keepsTheNewestSnapshotAndTheOneBeingWritten(@TempDir Path home) throws IOException {
        for (String name : List.of("snapshot.1_900", "snapshot.2_1000", "snapshot.2_999", "checkpoint.tmp")) {
            Files.writeString(Files.createDirectory(home.resolve(name)).resolve("table"), name);
        }

        CheckpointStorage.deleteOld(home);

        assertThat(home.toFile().list()).containsExactlyInAnyOrder("snapshot.2_1000", "checkpoint.tmp");
    }
}
