package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.Position;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replica's part towards the log: same entries, same rows; copies; waiting for positions. */
class RocksStoreTest {
    private static final AccountId FIRST = new AccountId(1);

    @TempDir
    Path directory;

    @Test
    void buildsTheSameRowsFromTheSameLog() {
        List<byte[]> entries = entries(40);
        try (RocksStore one = open("one");
                RocksStore other = open("other")) {
            apply(one, entries);
            apply(other, entries);

            assertThat(rows(one)).isEqualTo(rows(other)).hasSizeGreaterThan(100);
        }
    }

    @Test
    void keepsItsDirectoryUntilTheLastReadHasEnded() throws InterruptedException {
        RocksStore store = open("store");
        Thread closer = Thread.ofPlatform().unstarted(store::close);

        Thread.State duringTheRead = store.read(_ -> {
            closer.start();
            return await().until(closer::getState, Set.of(Thread.State.WAITING, Thread.State.TERMINATED)::contains);
        });

        assertThat(duringTheRead).isEqualTo(Thread.State.WAITING);
        closer.join();
        assertThatCode(() -> open("store").close()).doesNotThrowAnyException();
    }

    @Test
    void countsADeliveryOnceThoughTheLogRepeatsIt() {
        List<byte[]> entries = entries(4);
        try (RocksStore store = open("store")) {
            apply(store, entries);
            apply(store, List.of(entries.getLast()));

            assertThat(store.deliveries()).isEqualTo(4 * 3 - 1);
        }
    }

    @Test
    void installsACopyOfAnotherReplicaAndTellsOfIt() throws Exception {
        AtomicInteger told = new AtomicInteger();
        AtomicInteger reached = new AtomicInteger();
        try (RocksStore source = open("source")) {
            apply(source, entries(10));
            AppliedEntry contained = source.checkpoint(directory.resolve("copy"));
            List<String> expected = rows(source);
            try (RocksStore target =
                    RocksStore.open(directory.resolve("target"), (a, t, p) -> told.incrementAndGet())) {
                target.whenApplied(FIRST, new Position(1), reached::incrementAndGet);

                target.install(directory.resolve("copy"));

                assertThat(target.lastApplied()).isEqualTo(contained);
                assertThat(rows(target)).isEqualTo(expected);
            }
        }
        try (RocksStore again = open("target")) {
            assertThat(again.lastApplied().index()).isEqualTo(10);
        }
        assertThat(told).hasValue(1);
        assertThat(reached).hasValue(1);
    }

    @Test
    void tellsOfNoAccountThatACopyLeavesAsItWas() throws Exception {
        List<AccountId> told = new ArrayList<>();
        try (SingleNodeMail source = new SingleNodeMail(directory.resolve("source"));
                RocksStore target =
                        RocksStore.open(directory.resolve("target"), (account, _, _) -> told.add(account))) {
            List.of("ann@example.org", "bob@example.org")
                    .forEach(name -> source.write(new Command.CreateAccount(name, "hash")));
            source.store.checkpoint(directory.resolve("first"));
            target.install(directory.resolve("first"));
            source.deliver("bob@example.org", "news");
            source.store.checkpoint(directory.resolve("second"));

            target.install(directory.resolve("second"));
        }
        assertThat(told).extracting(AccountId::value).containsExactly(1L, 2L, 2L);
    }

    @Test
    void sharesOnlyFilesThatNeverChangeWithACopy() throws Exception {
        Path snapshot = Files.createDirectories(directory.resolve("snapshot"));
        for (String name : List.of("1.sst", "2.blob", "3.log", "MANIFEST-4")) {
            Files.writeString(snapshot.resolve(name), name);
        }
        try (StoreDirectory store = StoreDirectory.open(directory.resolve("store"), OpenedDatabase.FORMAT_VERSION)) {
            assertThat(DurableFiles.entries(store.copyOf(snapshot)))
                    .extracting(file -> Files.isSameFile(file, snapshot.resolve(file.getFileName())))
                    .containsExactly(true, true, false, false);
        }
    }

    @Test
    void installsNoCopyThatLacksWhatItHasApplied() throws Exception {
        try (RocksStore source = open("source");
                RocksStore target = open("target")) {
            apply(target, entries(3));
            apply(source, entries(2));
            source.skip(new AppliedEntry(2, 3));
            source.skip(new AppliedEntry(2, 4));
            source.checkpoint(directory.resolve("copy"));

            assertThat(target.install(directory.resolve("copy"))).isFalse();
        }
        try (RocksStore again = open("target")) {
            assertThat(again.lastApplied()).isEqualTo(new AppliedEntry(1, 3));
        }
    }

    @Test
    void saysWhenACopyIsDamaged() throws Exception {
        Path copy = directory.resolve("copy");
        try (RocksStore source = open("source")) {
            apply(source, entries(10));
            source.checkpoint(copy);
        }
        try (Stream<Path> files = Files.list(copy)) {
            Path table = files.filter(file -> file.toString().endsWith(".sst"))
                    .max(Comparator.comparingLong(file -> file.toFile().length()))
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(table);
            Arrays.fill(bytes, bytes.length - 200, bytes.length, (byte) 0);
            Files.write(table, bytes);
        }
        try (RocksStore target = open("target")) {
            assertThat(target.damage()).isEmpty();
            assertThatThrownBy(() -> target.install(copy)).isInstanceOf(StoreException.class);
            assertThat(target.damage())
                    .hasValueSatisfying(reason -> assertThat(reason).contains("damaged"));
        }
    }

    @ParameterizedTest
    @CsvSource({"ACTIVE, db-3", "ACTIVE, ''", "db-1/CURRENT, MANIFEST-000001"})
    void keepsItsFilesWhenOneNamesAnotherThatIsNotThere(String file, String name) throws Exception {
        try (RocksStore store = open("store")) {
            apply(store, entries(10));
        }
        Files.writeString(directory.resolve("store").resolve(file), name + "\n");

        assertThatThrownBy(() -> open("store"))
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failed -> assertThat(failed.isDamaged()).isTrue());
        assertThat(directory.resolve("store/db-1")).isDirectoryContaining("glob:**.log");
    }

    @Test
    void neitherVouchesForNorInstallsACheckpointWhoseManifestLostItsEnd() throws Exception {
        Path copy = directory.resolve("copy");
        try (RocksStore store = open("store")) {
            apply(store, entries(10));
            store.checkpoint(copy);
            assertThat(store.damageOf(copy)).isEmpty();
            Path manifest =
                    copy.resolve(Files.readString(copy.resolve("CURRENT")).strip());
            Files.write(manifest, Arrays.copyOf(Files.readAllBytes(manifest), (int) Files.size(manifest) - 1));

            assertThat(store.damageOf(copy)).isPresent();
            assertThat(store.damage()).isEmpty();
            assertThatThrownBy(() -> store.install(copy)).hasMessageContaining("absent or changed");
        }
    }

    @Test
    void findsDamageThatNobodyRead() throws Exception {
        try (RocksStore store = open("store")) {
            apply(store, entries(10));
            store.checkpoint(directory.resolve("copy")); // Writes the rows into tables, which the copy shares.
            store.verify();
            assertThat(store.damage()).isEmpty();

            flipAByteOfEachTable(directory.resolve("store"));
            assertThatThrownBy(store::verify).isInstanceOf(StoreException.class);

            assertThat(store.damage()).isPresent();
            assertThat(store.damageOf(directory.resolve("copy"))).isPresent();
        }
    }

    private static void flipAByteOfEachTable(Path store) throws IOException {
        List<Path> tables;
        try (Stream<Path> files = Files.walk(store)) {
            tables = files.filter(file -> file.toString().endsWith(".sst")).toList();
        }
        for (Path table : tables) {
            byte[] bytes = Files.readAllBytes(table);
            bytes[5] ^= 1;
            Files.write(table, bytes);
        }
    }

    /** A flip near the beginning lies in rows, which are read only when the store has been opened. */
    @Test
    void letsGoOfADamagedStoreSoThatItCanBeMovedAway() throws Exception {
        try (RocksStore source = open("source")) {
            apply(source, entries(10));
            source.checkpoint(directory.resolve("copy"));
        }
        Path store = directory.resolve("store");
        try (RocksStore target = open("store")) {
            target.install(directory.resolve("copy"));
        }
        flipAByteOfEachTable(store);

        assertThatThrownBy(() -> open("store").close()).isInstanceOf(StoreException.class);
        assertThatThrownBy(() -> open("store").close())
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failed -> assertThat(failed.isDamaged()).isTrue());
    }

    @Test
    void refusesTheStoreOfALaterVersionBeforeAnythingInItChanges() throws IOException {
        open("later").close();
        Path store = directory.resolve("later");
        assertThatCode(() -> RocksStore.requireReadable(store)).doesNotThrowAnyException();
        Files.writeString(store.resolve("FORMAT"), "9");
        Map<Path, FileTime> before = times(store);

        assertThatThrownBy(() -> RocksStore.requireReadable(store))
                .hasMessageContainingAll("has format 9, this version reads 2", "start the version that wrote it");
        assertThatThrownBy(() -> open("later")).hasMessageContaining("has format 9");

        assertThat(times(store)).isEqualTo(before);
    }

    @Test
    void refusesTheFormatOfThePreview() throws IOException {
        open("preview").close();
        Files.writeString(directory.resolve("preview").resolve("FORMAT"), "1");

        assertThatThrownBy(() -> open("preview"))
                .hasMessageContainingAll("has format 1, this version reads 2", "move the data directory away");
    }

    /** A node rebuilds a store that does not open. It cannot start with one that opens and has no epoch. */
    @Test
    void refusesToOpenWithADamagedEpoch() throws IOException {
        try (RocksStore store = open("store")) {
            store.prepareCheckpoint();
            store.beginEpoch(7, Instant.EPOCH);
            store.prepareCheckpoint();
        }
        for (Path file : times(directory).keySet()) {
            if (file.toString().endsWith(".sst")
                    && Files.readString(file, StandardCharsets.ISO_8859_1).contains("epoch")) {
                Damage.flip(file, 10);
            }
        }

        assertThatThrownBy(() -> open("store").close())
                .isInstanceOfSatisfying(
                        StoreException.class,
                        failed -> assertThat(failed.isDamaged()).isTrue());
    }

    /** The code that gives a damaged replica up asks for this first. */
    @Test
    void admitsThatADamagedCountOfAccountsIsUnknown() throws Exception {
        try (RocksStore store = open("store")) {
            apply(store, entries(10));
            store.prepareCheckpoint();
            flipAByteOfEachTable(directory.resolve("store"));

            assertThat(store.contents()).isInstanceOf(Standing.Unreadable.class);
            assertThat(store.contents().isEmpty()).isFalse();
            assertThat(store.damage()).isPresent();
        }
    }

    /** The applying thread may outlive the close. An install would then replace the files of the next start. */
    @Test
    void takesAndInstallsNoCheckpointOnceClosed() throws IOException {
        Path copy = directory.resolve("copy");
        RocksStore store = open("store");
        var _ = store.checkpoint(copy);

        store.close();

        assertThatThrownBy(() -> store.checkpoint(directory.resolve("late"))).hasMessageContaining("closed");
        assertThatThrownBy(() -> store.install(copy)).hasMessageContaining("closed");
    }

    @Test
    void passesNoDamagedManifestOn() throws Exception {
        try (RocksStore source = open("source");
                RocksStore target = open("target")) {
            apply(source, entries(10));
            for (int offset : new int[] {0, 5, 100, -1}) {
                Damage.flip(manifest("source"), offset);
                source.checkpoint(directory.resolve("copy" + offset));
                target.install(directory.resolve("copy" + offset));

                assertThat(rows(target)).isEqualTo(rows(source));
            }
            Files.delete(manifest("source"));
            source.verify();
        }
        try (RocksStore again = open("source")) {
            assertThat(again.lastApplied().index()).isEqualTo(10);
        }
    }

    @Test
    void leavesASoundManifestOfSeveralBlocksAlone() throws Exception {
        try (RocksStore store = open("store")) {
            Damage.flip(manifest("store"), 100);
            store.verify();
            Path sound = manifest("store");
            for (int index = 1; Files.size(sound) < 70_000; index++) {
                store.skip(new AppliedEntry(1, index));
                store.prepareCheckpoint();
            }

            store.verify();

            assertThat(manifest("store")).isEqualTo(sound);
        }
    }

    @Test
    void copiesAStoreFromWhichACleanerTookFiles() throws Exception {
        try (RocksStore source = open("source");
                RocksStore target = open("target")) {
            apply(source, entries(10));
            delete("source/db-1", "OPTIONS-*");
            source.checkpoint(directory.resolve("snapshot"));
            delete("snapshot", "*.log");
            delete("source/db-1", "*.log");

            target.install(directory.resolve("snapshot"));
            source.copyTo(Files.createDirectory(directory.resolve("backup")).resolve("db-1"));

            try (RocksStore backup = open("backup")) {
                assertThat(rows(source)).isEqualTo(rows(target)).isEqualTo(rows(backup));
            }
        }
        try (RocksStore again = open("target")) {
            assertThat(again.lastApplied().index()).isEqualTo(10);
        }
    }

    private void delete(String folder, String glob) throws Exception {
        for (Path file : DurableFiles.entries(directory.resolve(folder), glob)) {
            Files.delete(file);
        }
    }

    private Path manifest(String store) throws Exception {
        return Damage.manifest(directory.resolve(store));
    }

    private static Map<Path, FileTime> times(Path store) throws IOException {
        Map<Path, FileTime> times = new HashMap<>();
        try (Stream<Path> files = Files.walk(store)) {
            for (Path file : files.toList()) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    private RocksStore open(String name) {
        return RocksStore.open(directory.resolve(name), (account, types, position) -> {});
    }

    private static void apply(RocksStore store, List<byte[]> entries) {
        for (byte[] entry : entries) {
            store.apply(new AppliedEntry(1, store.lastApplied().index() + 1), entry);
        }
    }

    private static List<byte[]> entries(int count) {
        RandomSource random = RandomSource.seeded(7);
        List<byte[]> entries = new ArrayList<>();
        Command first = new Command.CreateAccount("ann@example.org", "hash");
        for (int i = 0; i < count; i++) {
            List<Operation> operations = new ArrayList<>();
            for (int j = 0; j < 3; j++) {
                var target = new Command.Deliver.Target(FIRST, "", Optional.empty(), new byte[] {1}, random.bytes(32));
                byte[] bytes = random.bytes(BlobId.BYTES);
                NewMessage message =
                        new NewMessage(new Body.Inline(BlobId.of(bytes), bytes), new byte[] {2}, List.of());
                Command command = i + j == 0 ? first : new Command.Deliver(message, List.of(target));
                operations.add(new Operation(random.operationId(), Instant.ofEpochMilli(i), command));
            }
            entries.add(CommandCodec.encode(new Entry(Instant.ofEpochMilli(i), operations)));
        }
        return entries;
    }

    private static List<String> rows(RocksStore store) {
        return store.readState(state -> {
            List<String> rows = new ArrayList<>();
            for (Table table : Table.values()) {
                state.scanPrefix(
                        table,
                        new byte[0],
                        (key, value) -> rows.add(table + " " + HexFormat.of().formatHex(key) + " "
                                + HexFormat.of().formatHex(value)));
            }
            return rows;
        });
    }
}
