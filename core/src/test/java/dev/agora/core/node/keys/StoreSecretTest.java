package dev.agora.core.node.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key of stored secrets on a node without a cluster key: kept over restarts, and when it is given one. */
public class StoreSecretTest {
    private static final KeyRing CLUSTER = KeyRing.of(TestKeys.named("correct horse battery staple"));
    private static final byte[] SECRET = {1, 2, 3};

    /** A store without a single row. */
    public static final Store EMPTY = store(Optional.empty());

    @TempDir
    private Path directory = Path.of("");

    /** A store that holds the former keys, and nothing else. */
    private static Store store(Optional<byte[]> former) {
        return new Store() {
            @Override
            public <T> T read(Function<MailReads, T> read) {
                return read.apply(new MailReads(new StateReader() {
                    @Override
                    public byte @Nullable [] get(Table table, byte[] key) {
                        return former.orElse(null);
                    }

                    @Override
                    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
                        // There is nothing to visit.
                    }
                }));
            }

            @Override
            public Position applied(AccountId account) {
                return new Position(0);
            }

            @Override
            public void whenApplied(AccountId account, Position position, Runnable then) {
                then.run();
            }

            @Override
            public long appliedIndex() {
                return 0;
            }

            @Override
            public boolean awaitApplied(long index, Duration timeout) {
                return false;
            }
        };
    }

    private static SecretSealer sealer(KeyRing ring, boolean hasClusterKey, Path directory, RandomSource random)
            throws IOException {
        return secret(ring, hasClusterKey, directory, random).secrets(EMPTY);
    }

    /** The secret of a node with these keys. */
    public static StoreSecret secret(KeyRing ring, boolean hasClusterKey, Path directory, RandomSource random)
            throws IOException {
        return StoreSecret.open(
                new ClusterSecret(
                        new Keychain(ring, _ -> {}), hasClusterKey ? Optional.of(ring.primary()) : Optional.empty()),
                directory,
                random);
    }

    @Test
    void opensItsSecretsAfterARestartAndAfterItWasGivenAClusterKey() throws Exception {
        RandomSource random = RandomSource.seeded(1);
        KeyRing ofThisProcess = KeyRing.of(TestKeys.named("a key of one process"));
        byte[] sealed = sealer(ofThisProcess, false, directory, random).seal(SECRET, "Coordinator");

        KeyRing ofTheNext = KeyRing.of(TestKeys.named("a key of the next process"));
        assertThat(sealer(ofTheNext, false, directory, random).open(sealed, "Coordinator"))
                .contains(SECRET);
        assertThat(sealer(CLUSTER, true, directory, random).open(sealed, "Coordinator"))
                .contains(SECRET);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("secrets.key"))))
                .isEqualTo("rw-------");
    }

    /** The store is synced, so a key that a power failure took would leave secrets that nobody can open. */
    @Test
    void syncsItsKeyFileAndItsDirectoryBeforeItSeals() throws Exception {
        Path recorded = directory.resolve("syncs.jfr");
        try (Recording syncs = new Recording()) {
            syncs.enable("jdk.FileForce").withoutThreshold();
            syncs.start();
            var _ = sealer(CLUSTER, false, directory, RandomSource.seeded(1));
            syncs.dump(recorded);
        }

        assertThat(RecordingFile.readAllEvents(recorded))
                .map(event -> event.getString("path"))
                .contains(directory.resolve("secrets.key.new").toString(), directory.toString());
    }

    @Test
    void makesNoFileWithAClusterKeyAndNamesADamagedOne() throws Exception {
        RandomSource random = RandomSource.seeded(1);
        byte[] sealed = sealer(CLUSTER, true, directory, random).seal(SECRET, "Coordinator");
        assertThat(directory).isEmptyDirectory();
        assertThat(sealer(CLUSTER, true, directory, random).open(sealed, "Coordinator"))
                .contains(SECRET);

        Files.writeString(directory.resolve("secrets.key"), "x\n");
        assertThatThrownBy(() -> sealer(CLUSTER, true, directory, random))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("secrets.key");
    }

    @Test
    void opensWhatWasSealedWithFormerKeysOnANodeThatHasOnlyTheNewOne() throws Exception {
        RandomSource random = RandomSource.secure();
        ClusterKey next = TestKeys.named("the next key of the cluster");
        StoreSecret before = secret(CLUSTER, true, directory, random);
        byte[] sealed = before.secrets(EMPTY).seal(SECRET, "Coordinator");
        byte[] token = before.tokens().seal(SECRET, "token");
        KeyRing changed = CLUSTER.add(next).use(next.fingerprint());
        Store store = store(Optional.of(secret(changed, true, directory, random).sealFormer(EMPTY, next)));

        StoreSecret fresh = secret(KeyRing.of(next), true, directory, random);

        assertThat(fresh.secrets(EMPTY).open(sealed, "Coordinator")).isEmpty();
        assertThat(fresh.secrets(store).open(sealed, "Coordinator")).contains(SECRET);
        assertThat(fresh.pushKey(store).publicKey())
                .isEqualTo(before.pushKey(EMPTY).publicKey());
        assertThat(fresh.tokens().open(token, "token")).isEmpty();
        assertThat(secret(changed, true, directory, random).tokens().open(token, "token"))
                .contains(SECRET);
        assertThat(secret(CLUSTER, true, directory, random)
                        .secrets(store)
                        .open(fresh.secrets(store).seal(SECRET, "x"), "x"))
                .isEmpty();
    }

    @Test
    void takesNoTokenOfTheKeyWithWhichItStoodAlone() throws Exception {
        RandomSource random = RandomSource.secure();
        byte[] token = secret(CLUSTER, false, directory, random).tokens().seal(SECRET, "token");

        assertThat(secret(CLUSTER, true, directory, random).tokens().open(token, "token"))
                .isEmpty();
    }

    @Test
    void tellsTheClusterTheKeyOfANodeThatStoodAlone(@TempDir Path another) throws Exception {
        RandomSource random = RandomSource.secure();
        byte[] sealed = sealer(KeyRing.of(TestKeys.named("a key of one process")), false, directory, random)
                .seal(SECRET, "Coordinator");
        StoreSecret grown = secret(CLUSTER, true, directory, random);
        StoreSecret other = secret(CLUSTER, true, another, random);

        Store store = store(grown.sealMissing(EMPTY));

        assertThat(other.secrets(EMPTY).open(sealed, "Coordinator")).isEmpty();
        assertThat(other.secrets(store).open(sealed, "Coordinator")).contains(SECRET);
        assertThat(other.pushKey(store).publicKey())
                .isEqualTo(other.pushKey(EMPTY).publicKey());
        assertThat(grown.sealMissing(store)).isEmpty();
        assertThat(other.sealMissing(EMPTY)).isEmpty();
    }

    @Test
    void keepsTheKeyOfALoneNodeWhenANewKeyIsWithdrawn(@TempDir Path another) throws Exception {
        RandomSource random = RandomSource.secure();
        byte[] sealed = sealer(CLUSTER, false, directory, random).seal(SECRET, "Coordinator");
        Store grown = store(secret(CLUSTER, true, directory, random).sealMissing(EMPTY));
        StoreSecret waiting = secret(CLUSTER.add(TestKeys.named("withdrawn")), true, another, random);

        Store store = store(Optional.of(waiting.sealFormer(grown, CLUSTER.primary())));

        StoreSecret other = secret(CLUSTER, true, another, random);
        assertThat(other.secrets(store).open(sealed, "Coordinator")).contains(SECRET);
        assertThat(other.oldest(store)).isEqualTo(CLUSTER.primary());
    }

    @Test
    void storesNoWaitingKeyWhereTheKeyInUseOpensIt(@TempDir Path another) throws Exception {
        RandomSource random = RandomSource.secure();
        ClusterKey next = TestKeys.named("the next key of the cluster");
        byte[] sealed = sealer(KeyRing.of(next), true, another, random).seal(SECRET, "x");
        var _ = secret(CLUSTER, false, directory, random);

        Store store = store(secret(CLUSTER.add(next), true, directory, random).sealMissing(EMPTY));

        assertThat(secret(CLUSTER, true, another, random).secrets(store).open(sealed, "x"))
                .isEmpty();
    }

    @Test
    void storesTheFormerKeyWhenANewOneCameIntoUseUnasked() throws Exception {
        RandomSource random = RandomSource.secure();
        ClusterKey next = TestKeys.named("the next key of the cluster");
        StoreSecret follower = secret(CLUSTER.add(next).use(next.fingerprint()), true, directory, random);
        StoreSecret newcomer = secret(KeyRing.of(next), true, directory, random);

        Store store = store(follower.sealMissing(EMPTY));

        assertThat(follower.hasFormerKeys()).isTrue();
        assertThat(newcomer.oldest(store)).isEqualTo(CLUSTER.primary());
        assertThat(follower.sealMissing(store)).isEmpty();
    }

    @Test
    void savesItsKeyAlthoughTheFileIsDamaged(@TempDir Path backup) throws IOException {
        StoreSecret alone = secret(CLUSTER, false, directory, RandomSource.secure());
        byte[] sealed = alone.secrets(EMPTY).seal(SECRET, "test");
        Files.writeString(directory.resolve(StoreSecret.FILE), "");

        alone.saveTo(backup);

        assertThat(StoreSecret.kept(backup, RandomSource.secure()).open(sealed, "test"))
                .contains(SECRET);
    }
}
