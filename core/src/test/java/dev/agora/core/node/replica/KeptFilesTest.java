package dev.agora.core.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.keys.ClusterSecret;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.DirectoryCheck;
import dev.agora.core.raft.directory.DirectoryLock;
import dev.agora.core.raft.directory.KeyRingFile;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the next start finds after somebody has removed files of a running node. */
class KeptFilesTest {
    private static final RandomSource RANDOM = RandomSource.secure();
    private static final ClusterKey CONFIGURED = ClusterKey.ofBytes(RANDOM.bytes(ClusterKey.BYTES));

    @TempDir
    private Path home = Path.of("");

    private DataDirectory directory;

    @BeforeEach
    void open() throws IOException {
        directory = DataDirectory.open(home, Optional.empty(), new NodeId(1), RANDOM);
        ClusterEpoch replica = new ClusterEpoch(RANDOM.clusterId(), 0);
        directory.change(empty -> empty.joined(replica).started());
        Files.createDirectories(directory.group(replica));
    }

    @AfterEach
    void close() throws IOException {
        directory.close();
    }

    @Test
    void writesTheIdentityAndTheKeyOfALoneNodeAgain() throws IOException {
        KeptFiles kept = new KeptFiles(directory, withoutClusterKey());
        String key = Files.readString(home.resolve(StoreSecret.FILE));
        removeAllBut(DataDirectory.RAFT);

        kept.look();

        assertThat(DataDirectory.read(home)).isEqualTo(directory.identity());
        assertThat(home.resolve(StoreSecret.FILE)).hasContent(key);
    }

    @Test
    void writesChangedClusterKeysAgain() throws IOException {
        Keychain keychain = new Keychain(KeyRing.of(CONFIGURED), new KeyRingFile(home, CONFIGURED, RANDOM));
        KeptFiles kept = new KeptFiles(
                directory, StoreSecret.open(new ClusterSecret(keychain, Optional.of(CONFIGURED)), home, RANDOM));
        KeyRing changed = new KeyRing(List.of(CONFIGURED, ClusterKey.ofBytes(RANDOM.bytes(ClusterKey.BYTES))), 1, 1);
        keychain.change(_ -> changed);
        removeAllBut(DataDirectory.RAFT);

        kept.look();

        assertThat(new KeyRingFile(home, CONFIGURED, RANDOM).read()).contains(changed);
    }

    @Test
    void onlyLocksADirectoryThatWasEmptied() throws IOException {
        KeptFiles kept = new KeptFiles(directory, withoutClusterKey());
        Files.createDirectory(home.resolve(DataDirectory.SEARCH)); // A running node makes that again.
        removeAllBut(DataDirectory.SEARCH);

        kept.look();

        assertThat(DurableFiles.entries(home))
                .containsExactly(home.resolve("lock"), home.resolve(DataDirectory.SEARCH));
        assertThat(DirectoryLock.isTaken(home)).isTrue();
        directory.close();
        assertThat(DirectoryLock.isTaken(home)).isFalse();
        DirectoryCheck.require(home);
    }

    private StoreSecret withoutClusterKey() throws IOException {
        Keychain passing = new Keychain(KeyRing.of(CONFIGURED), _ -> {});
        return StoreSecret.open(new ClusterSecret(passing, Optional.empty()), home, RANDOM);
    }

    private void removeAllBut(String name) throws IOException {
        for (Path entry : DurableFiles.entries(home)) {
            if (!entry.endsWith(name)) {
                DurableFiles.deleteTree(entry);
            }
        }
    }
}
