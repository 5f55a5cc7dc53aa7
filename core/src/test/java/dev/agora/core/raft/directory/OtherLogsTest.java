package dev.agora.core.raft.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a start does with a second log in its data directory. */
class OtherLogsTest {
    private static final ClusterId CLUSTER = new ClusterId(7, 7);
    private static final ClusterEpoch OWN = new ClusterEpoch(CLUSTER, 5);
    private static final String SEGMENT = "current/log_inprogress_0";

    @TempDir
    private Path data = Path.of("");

    @BeforeEach
    void fill() throws IOException {
        try (DataDirectory directory = open()) {
            var _ = directory.change(identity -> identity.alone(OWN));
        }
        write(DataDirectory.group(data, OWN).resolve(SEGMENT));
        write(data.resolve("store/FORMAT"));
        write(data.resolve("blobs/ab/cd"));
    }

    @ParameterizedTest
    @CsvSource({"7, 7, 6", "7, 7, 4", "8, 9, 0"})
    void setsAnotherEpochOrClusterAsideForItsImport(long high, long low, long epoch) throws IOException {
        ClusterEpoch covered = new ClusterEpoch(new ClusterId(high, low), epoch);
        write(DataDirectory.group(data, covered).resolve(SEGMENT));

        open().close();
        open().close();

        assertThat(DurableFiles.entries(data.resolve(SetAside.ASIDE)))
                .singleElement()
                .satisfies(folder -> {
                    assertThat(DataDirectory.read(folder).replica()).contains(covered);
                    assertThat(DataDirectory.group(folder, covered).resolve(SEGMENT))
                            .exists();
                    assertThat(folder.resolve("blobs/ab/cd")).exists();
                });
        assertThat(DurableFiles.entries(data.resolve(DataDirectory.RAFT)))
                .containsExactly(DataDirectory.group(data, OWN));
        assertThat(data.resolve(DataDirectory.STORE)).as("it has files of both").doesNotExist();
        assertThat(DurableFiles.entries(data, "damaged-*")).hasSize(1);
    }

    /** The next epoch would have the name of that log, and delete it. */
    @Test
    void doesSoAlsoWhenTheCopyHasBroughtNoLog() throws IOException {
        Path covered =
                Files.move(DataDirectory.group(data, OWN), DataDirectory.group(data, new ClusterEpoch(CLUSTER, 6)));

        OtherLogs.setAside(data, DataDirectory.read(data));

        assertThat(covered).doesNotExist();
        assertThat(data.resolve(DataDirectory.STORE))
                .as("nothing could build it again")
                .exists();
        assertThat(DurableFiles.entries(data.resolve(SetAside.ASIDE))).hasSize(1);
    }

    @Test
    void doesSoAgainWhenTheSameLogComesBack() throws IOException {
        Path other = DataDirectory.group(data, new ClusterEpoch(CLUSTER, 4));
        for (int time = 0; time < 2; time++) {
            write(other.resolve(SEGMENT));
            write(data.resolve("store/FORMAT"));
            Files.setLastModifiedTime(other.resolve("current"), FileTime.fromMillis(0));
            open().close();
        }

        assertThat(DurableFiles.entries(data.resolve(SetAside.ASIDE))).hasSize(2);
    }

    @Test
    void finishesInTheSameFolderWhatAFailedStartHasBegun() throws IOException {
        Path other = DataDirectory.group(data, new ClusterEpoch(CLUSTER, 6));
        write(other.resolve(SEGMENT));
        Files.setLastModifiedTime(other.resolve("current"), FileTime.fromMillis(0));
        Path obstacle = data.resolve(SetAside.ASIDE)
                .resolve(SetAside.folder(Instant.EPOCH))
                .resolve(SetAside.BLOBS);
        write(obstacle);
        assertThatIOException().isThrownBy(this::open);
        Files.delete(obstacle);

        open().close();

        assertThat(other).doesNotExist();
        assertThat(SetAside.folders(data)).hasSize(1);
    }

    @Test
    void keepsTheStoreWhenAKillHasLeftTheLogOfTheFormerEpoch() throws IOException {
        Files.delete(DataDirectory.group(data, OWN).resolve(SEGMENT));
        Path former = DataDirectory.group(data, new ClusterEpoch(CLUSTER, 4));
        write(former.resolve(SEGMENT));

        open().close();

        assertThat(former).doesNotExist();
        assertThat(data.resolve(SetAside.ASIDE)).doesNotExist();
        assertThat(data.resolve(DataDirectory.STORE)).exists();
    }

    @Test
    void leavesAloneWhatTheBeginningOfAnEpochOrAnOperatorHasLeft() throws IOException {
        write(DataDirectory.group(data, new ClusterEpoch(CLUSTER, 6)).resolve("current/raft-meta"));
        write(data.resolve("raft/" + OWN.uuid() + ".bak").resolve(SEGMENT));

        open().close();

        assertThat(data.resolve(SetAside.ASIDE)).doesNotExist();
        assertThat(data.resolve(DataDirectory.STORE)).exists();
    }

    private DataDirectory open() throws IOException {
        return DataDirectory.open(data, Optional.empty(), new NodeId(1), RandomSource.secure());
    }

    private static void write(Path file) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Files.writeString(file, "content");
    }
}
