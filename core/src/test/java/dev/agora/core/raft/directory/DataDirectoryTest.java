package dev.agora.core.raft.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a data directory keeps of its identity. */
class DataDirectoryTest {
    private static final RandomSource RANDOM = RandomSource.secure();
    private static final NodeId NODE = new NodeId(1);

    @TempDir
    private Path home = Path.of("");

    @AfterEach
    void clear() {
        var _ = Thread.interrupted();
    }

    private DataDirectory open() throws IOException {
        return DataDirectory.open(home, Optional.empty(), NODE, RANDOM);
    }

    @Test
    void keepsItsLockWhenItIsMovedAwayAndBack() throws IOException {
        Path path = home.resolve("data");
        try (DataDirectory directory = DataDirectory.open(path, Optional.empty(), NODE, RANDOM)) {
            Path away = Files.move(path, home.resolve("away"));
            Files.createDirectory(path);
            directory.keepLock();
            assertThat(DirectoryLock.isTaken(away)).isTrue();
            assertThat(DirectoryLock.isTaken(path)).isTrue();

            Path interim = Files.move(path, home.resolve("interim"));
            Files.move(away, path);
            directory.keepLock();
            assertThat(DirectoryLock.isTaken(interim)).isFalse();
            assertThat(DirectoryLock.isTaken(path)).isTrue();
        }
        assertThat(DirectoryLock.isTaken(path)).isFalse();
    }

    @Test
    void keepsACloneAwayFromBlobsThatItsLinkLeadsTo() throws IOException {
        Path shared = Files.createDirectory(home.resolve("shared"));
        for (String node : List.of("live", "clone")) {
            Files.createSymbolicLink(Files.createDirectory(home.resolve(node)).resolve(SetAside.BLOBS), shared);
        }

        try (var _ = DirectoryLock.takeSharedBlobs(home.resolve("live"))) {
            assertThatThrownBy(() -> DirectoryLock.takeSharedBlobs(home.resolve("clone")))
                    .hasMessageContaining("of a running node");
        }
    }

    @Test
    void readsTheCopyWhenABitOfTheIdentityIsFlipped() throws IOException {
        Identity before;
        try (DataDirectory directory = open()) {
            before = directory.identity();
        }
        Path file = home.resolve(DataDirectory.IDENTITY);
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);

        try (DataDirectory directory = open()) {
            assertThat(directory.identity()).isEqualTo(before);
        }
        Files.delete(home.resolve("identity.copy"));
        try (DataDirectory directory = open()) {
            assertThat(directory.identity()).isEqualTo(before);
        }
    }

    @Test
    void setsItsReplicaAsideWhenThatWasOrdered() throws IOException {
        ClusterId cluster = RANDOM.clusterId();
        Identity before;
        try (DataDirectory directory = open()) {
            before = directory.change(empty -> empty.joined(new ClusterEpoch(RANDOM.clusterId(), 0)));
        }
        Files.createDirectories(home.resolve("store"));
        Files.writeString(home.resolve("store").resolve("rows"), "mail");
        Files.createDirectories(home.resolve("other-disk").resolve("ab"));
        Files.createSymbolicLink(home.resolve("blobs"), home.resolve("other-disk"));
        Files.writeString(home.resolve("blobs").resolve("ab").resolve("cd"), "body");
        SetAside.order(home, cluster, "a test", WallClock.system());

        try (DataDirectory directory = open()) {
            assertThat(directory.identity().node()).isEqualTo(before.node());
            assertThat(directory.identity().data()).isNotEqualTo(before.data());
            assertThat(directory.identity().cluster()).contains(cluster);
            directory.loss().noReplica(false); // It then joins as an empty node does.
            assertThat(directory.loss().words().orElseThrow())
                    .contains(home.resolve(SetAside.ASIDE).toString(), "a test");
        }
        try (Stream<Path> folders = Files.list(home.resolve(SetAside.ASIDE))) {
            assertThat(folders).singleElement().satisfies(folder -> {
                assertThat(folder.resolve("store").resolve("rows")).hasContent("mail");
                assertThat(folder.resolve("blobs").resolve("ab").resolve("cd")).hasContent("body");
                assertThat(folder.resolve(DataDirectory.IDENTITY)).exists();
            });
        }
        assertThat(home.resolve("store")).doesNotExist();
        assertThat(home.resolve("blobs").resolve("ab").resolve("cd")).hasContent("body");
    }

    @Test
    void writesAChangeWholeThoughTheCallThatAsksForItIsInterrupted() throws IOException {
        ClusterId cluster = RANDOM.clusterId();
        try (DataDirectory directory = open()) {
            Thread.currentThread().interrupt();

            directory.change(empty -> empty.joined(new ClusterEpoch(cluster, 0)));

            assertThat(Thread.interrupted()).isTrue();
            assertThat(directory.identity().cluster()).contains(cluster);
        }
        try (DataDirectory again = open()) {
            assertThat(again.identity().cluster()).contains(cluster);
        }
    }

    @Test
    void givesAUsedStoreNoNewIdentity() throws IOException {
        Files.createDirectories(home.resolve(DataDirectory.STORE));

        assertThatThrownBy(this::open).hasMessageContaining("holds data but no identity");
    }

    @Test
    void takesAReplicaBackAndKeepsThePresentOneThoughAStartBreaksOff() throws IOException {
        ClusterId cluster = RANDOM.clusterId();
        Identity before;
        try (DataDirectory directory = open()) {
            before = directory.change(empty -> empty.joined(new ClusterEpoch(cluster, 0)));
        }
        Files.writeString(home.resolve("store"), "old rows");
        Files.writeString(home.resolve("raft"), "old log");
        Path blob = Files.writeString(
                Files.createDirectories(home.resolve("blobs/ab")).resolve("cd"), "body");
        String old = SetAside.folder(Instant.EPOCH);
        SetAside.order(home, cluster, "a test", () -> Instant.EPOCH);
        open().close();
        Files.writeString(home.resolve("store"), "new rows");
        Instant later = Instant.EPOCH.plusSeconds(1);
        String present = SetAside.folder(later);
        SetAside.order(home, cluster, "a test", () -> later, old);
        DurableFiles.deleteTree(home.resolve("blobs/ab"));
        Path obstacle = Files.createFile(home.resolve("blobs/ab"));
        assertThatThrownBy(this::open).isInstanceOf(IOException.class);
        Files.delete(obstacle);

        try (DataDirectory directory = open()) {
            assertThat(directory.identity()).isEqualTo(before);
        }

        assertThat(home.resolve("store")).hasContent("old rows");
        assertThat(home.resolve("raft")).hasContent("old log");
        assertThat(blob).hasContent("body");
        assertThat(home.resolve(SetAside.ASIDE).resolve(old)).doesNotExist();
        assertThat(home.resolve(SetAside.ASIDE).resolve(present).resolve("store"))
                .hasContent("new rows");
    }
}
