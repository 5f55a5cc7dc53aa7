package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.store.MemoryState;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the files of messages are rewritten, what becomes of removed files, and that many rows read at once are those read one by one. */
class RocksDatabaseTest {
    private final RandomSource random = RandomSource.seeded(1);

    @Test
    void countsTheGarbageThatCompactionsFind(@TempDir Path folder) {
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            write(database, 100);
            Rewrite rewrite = database.rewrite(() -> {});
            assertThat(rewrite.garbageBytes()).isZero();

            for (int time = 0; time < 3; time++) {
                write(database, 90);
            }

            await().atMost(Duration.ofSeconds(60)).until(() -> rewrite.garbageBytes() > 90 * 10_000);
        } finally {
            database.close();
        }
    }

    /** A copy of the open database is what a kill would leave. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void savesTheRowsOfARemovedWal(boolean isKilled, @TempDir Path folder, @TempDir Path killed) throws IOException {
        RocksDatabase before = RocksDatabase.open(folder, new SpaceWait());
        before.review();
        before.put(Table.SETTINGS, Keys.number(7), new byte[] {7});
        for (Path wal : DurableFiles.entries(folder, "*.log")) {
            Files.delete(wal);
        }

        if (isKilled) {
            before.review();
            for (Path file : DurableFiles.entries(folder)) {
                Files.copy(file, killed.resolve(file.getFileName()));
            }
        }
        before.close();

        RocksDatabase database = RocksDatabase.open(isKilled ? killed : folder, new SpaceWait());
        try {
            assertThat(database.tryRead(state -> state.find(Table.SETTINGS, Keys.number(7)))
                            .orElseThrow())
                    .isPresent();
        } finally {
            database.close();
        }
    }

    @Test
    void namesItsRemovalUntilItsDirectoryIsBack(@TempDir Path folder) throws IOException {
        Path path = folder.resolve("db");
        RocksDatabase database = RocksDatabase.open(path, new SpaceWait());
        try {
            Path away = Files.move(path, folder.resolve("away"));
            database.review();
            assertThat(database.files().removal().orElse("")).contains(path.toString(), "restart the node");

            Files.createFile(Files.createDirectory(path).resolve("LOCK"));
            database.review();
            assertThat(database.files().removal()).isPresent();

            DurableFiles.deleteTree(path);
            Files.move(away, path);
            database.review();
            assertThat(database.files().removal()).isEmpty();
        } finally {
            database.close();
        }
    }

    @Test
    void bearsACleanerThatTakesItsLockAndThenItsWal(@TempDir Path folder) throws IOException {
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            write(database, 1);
            Files.delete(folder.resolve("LOCK"));
            for (Path wal : DurableFiles.entries(folder, "*.log")) {
                Files.deleteIfExists(wal); // RocksDB may be removing the former one.
            }

            database.review();

            assertThat(database.files().removal()).isEmpty();
            assertThat(DurableFiles.entries(folder, "*.log")).isNotEmpty();
        } finally {
            database.close();
        }
    }

    @Test
    void removesAFileOfMessagesThatACrashHasCutOff(@TempDir Path folder) throws IOException {
        RocksDatabase before = RocksDatabase.open(folder, new SpaceWait());
        write(before, 10);
        before.close();
        Path whole = Damage.largest(folder, ".blob");
        Path cut = Files.write(folder.resolve("000999.blob"), Arrays.copyOf(Files.readAllBytes(whole), 50_000));

        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            assertThat(cut).doesNotExist();
            assertThat(database.tryRead(state -> state.find(Table.BLOBS, Keys.number(9)))
                            .orElseThrow())
                    .isPresent();
        } finally {
            database.close();
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"META", "METADATA", "OBJECTS", "SUBSCRIPTIONS", "MAILBOXES", "MAILBOX_NAMES", "DUE", "UPLOADS"})
    void dropsDeletedRowsThatAScanHasSteppedOver(Table table, @TempDir Path folder) {
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            WriteSet deletions = database.tryRead(WriteSet::new).orElseThrow();
            LongStream.range(0, 50_000).forEach(row -> deletions.writes(table).put(Keys.number(row), Optional.empty()));
            database.write(deletions);
            byte[] live = Keys.number(50_000);

            await().atMost(Duration.ofSeconds(60)).until(() -> {
                database.put(table, live, new byte[] {7}); // A flush begins with a write.
                var _ = database.tryRead(state -> state.isEmpty(table, Keys.number(0), Keys.after(live)));
                return DurableFiles.entries(folder, "*.{log,sst}").stream()
                        .allMatch(file -> file.toFile().length() < 100_000);
            });
        } finally {
            database.close();
        }
    }

    @Test
    void boundsTheFilesInWhichRocksDbReports(@TempDir Path folder) throws IOException {
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            // Each flush of each table is reported in some lines.
            for (int round = 0; round < 25; round++) {
                for (Table table : Table.values()) {
                    database.put(table, Keys.number(round), new byte[0]);
                }
                database.flush();
            }
        } finally {
            database.close();
        }

        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.filter(file -> file.getFileName().toString().startsWith("LOG")))
                    .hasSize(2)
                    .allSatisfy(file -> assertThat(Files.size(file)).isLessThan(1_100_000));
        }
    }

    @Test
    void takesNoDamagedRowAmongManyForAnAbsentOne(@TempDir Path folder) throws IOException {
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            write(database, 10);
            Damage.flip(Damage.largest(folder, ".sst"), 100);
            List<byte[]> keys = List.of(Keys.number(0), Keys.number(7));

            assertThatThrownBy(() -> database.tryRead(state -> state.getAll(Table.BLOBS, keys)))
                    .isInstanceOf(StoreException.class);
            assertThat(database.damage()).isPresent();
        } finally {
            database.close();
        }
    }

    @Test
    void readsManyRowsAsItReadsEach(@TempDir Path folder) {
        Random dice = new Random(1);
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            long first = (1L << Integer.SIZE) - 300; // Some lists cross a carry into the fifth byte.
            dice.longs(400, first, first + 400)
                    .forEach(key -> database.put(Table.EMAILS, Keys.number(key), random.bytes(8)));
            int runs = 0;
            for (int trial = 0; trial < 500; trial++) {
                int leastStep = trial % 5 == 0 ? -1 : 1;
                List<byte[]> keys = LongStream.iterate(
                                first + dice.nextInt(-50, 450), key -> key + dice.nextInt(leastStep, 3))
                        .limit(dice.nextInt(80))
                        .mapToObj(Keys::number)
                        .toList();
                runs += KeyRun.isRun(keys) ? 1 : 0;

                Object[] each = database.tryRead(state -> keys.stream()
                                .map(key -> state.get(Table.EMAILS, key))
                                .toArray())
                        .orElseThrow();
                Object[] all = database.tryRead(
                                state -> state.getAll(Table.EMAILS, keys).toArray())
                        .orElseThrow();

                assertThat(all).containsExactly(each);
            }
            assertThat(runs).as("lists that were read by a scan").isBetween(200, 400);
        } finally {
            database.close();
        }
    }

    @Test
    void saysThatItHasStoppedAfterAFailedWrite(@TempDir Path folder) throws IOException {
        Path place = folder.resolve("db");
        RocksDatabase database = RocksDatabase.open(place, new SpaceWait());
        try {
            database.put(Table.META, Keys.number(1), new byte[0]);
            Path away = Files.move(place, folder.resolve("away"));
            assertThatThrownBy(database::flush)
                    .as("clients are told to try again")
                    .isInstanceOf(UnavailableException.class);
            Files.move(away, place);

            assertThatThrownBy(() -> database.write(new WriteSet(new MemoryState())))
                    .isInstanceOf(StoreException.class);

            assertThat(database.writeFailure()).isPresent();
        } finally {
            database.close();
        }
    }

    @Test
    void takesAReadErrorForDamageOnlyWhileItLasts(@TempDir Path folder) throws IOException {
        String error = "While pread offset 1644 len 108: " + folder + "/000045.sst: Input/output error";
        Path table = Files.createDirectory(folder.resolve("000045.sst"));
        assertThat(StoreException.hasPassed(folder, error)).isFalse();

        Files.delete(table);
        Files.writeString(table, "rows");

        assertThat(StoreException.hasPassed(folder, error)).isTrue();
        Thread.currentThread().interrupt();
        assertThat(List.of(StoreException.hasPassed(folder, error), Thread.interrupted()))
                .as("when the reader's call was given up")
                .containsOnly(true);
        assertThat(StoreException.hasPassed(folder, "block checksum mismatch in " + table))
                .isFalse();
    }

    @Test
    void unlocksADirectoryThatDidNotOpen(@TempDir Path folder) throws IOException {
        Path obstacle = Files.createDirectory(folder.resolve("ACTIVE"));
        assertThatThrownBy(() -> StoreDirectory.open(folder, 2)).hasMessageContaining("cannot be used");
        Files.delete(obstacle);

        try (StoreDirectory directory = StoreDirectory.open(folder, 2)) {
            assertThat(directory.database()).hasFileName("db-1");
        }
    }

    @Test
    void boundsTheManifest(@TempDir Path folder) throws IOException {
        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            // The MANIFEST notes the first and the last key of each file, so this stands for weeks of mail.
            for (int round = 0; round < 150; round++) {
                database.put(Table.EMAILS, new byte[50_000], new byte[0]);
                database.flush();
            }
        } finally {
            database.close();
        }

        assertThat(Files.size(Damage.manifest(folder))).isLessThan(14_000_000);
        RocksDatabase.open(folder, new SpaceWait()).close();
    }

    /** Writes one file of so many messages, in place of those before. */
    private void write(RocksDatabase database, int messages) {
        for (int key = 0; key < messages; key++) {
            database.put(Table.BLOBS, Keys.number(key), random.bytes(10_000));
        }
        database.flush();
    }
}
