package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** A database that has lost the end of a file opens as it once was, or says that it is damaged. */
class WalTrackingTest {
    private static final List<Table> TABLES = List.of(Table.META, Table.EMAILS, Table.BLOBS);

    /** Each letter is a step: write to all tables, flush, restart. */
    @ParameterizedTest
    @ValueSource(strings = {"wrw", "wr", "wfwrw", "wrwfwfw", "wrwfwrw", "wrwfwf", "wfwfrw", "wfwrfwrw"})
    void leavesNoGapAmongTheWrites(String steps, @TempDir Path folder) throws IOException {
        Path whole = folder.resolve("whole");
        int written = play(steps, whole);

        assertNoGapWhereverTheManifestEnds(whole);
        assertThat(writesIn(whole)).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(strings = {"wrw", "wfwrwrw"})
    void leavesNoGapWhenAWriteAheadLogIsLost(String steps, @TempDir Path folder) throws IOException {
        Path whole = folder.resolve("whole");
        var _ = play(steps, whole);

        Files.write(logs(whole).getFirst(), new byte[0]);

        assertNoGap(whole);
    }

    /** The power fails while a start flushes what the last run had not synced. */
    @Test
    void leavesNoGapWhenAFlushIsBrokenOffAndItsWriteAheadLogIsLost(@TempDir Path folder) throws Exception {
        Path whole = folder.resolve("whole");
        var _ = play("w", whole);
        Path unsynced = logs(whole).getFirst();
        flushAndKeepAllFiles(whole);
        Files.write(unsynced, new byte[0]);

        assertNoGapWhereverTheManifestEnds(whole);
    }

    private static void assertNoGapWhereverTheManifestEnds(Path whole) throws IOException {
        String name = Files.readString(whole.resolve("CURRENT")).strip();
        byte[] manifest = Files.readAllBytes(whole.resolve(name));

        for (int length = manifest.length; length > manifest.length / 2; length -= 100) {
            Path copy = copy(whole, "cut-" + length);
            Files.write(copy.resolve(name), Arrays.copyOf(manifest, length));
            assertNoGap(copy);
        }
    }

    private static void flushAndKeepAllFiles(Path database) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (Options plain = new Options();
                DBOptions options = WalTracking.options();
                FlushOptions waiting = new FlushOptions();
                RocksDB db = RocksDB.open(
                        options,
                        database.toString(),
                        RocksDB.listColumnFamilies(plain, database.toString()).stream()
                                .map(ColumnFamilyDescriptor::new)
                                .toList(),
                        handles)) {
            db.disableFileDeletions();
            db.flush(waiting, handles);
        }
    }

    private static List<Path> logs(Path database) throws IOException {
        return DurableFiles.entries(database).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
    }

    private static Path copy(Path database, String name) throws IOException {
        Path copy = Files.createDirectory(database.resolveSibling(name));
        for (Path file : DurableFiles.entries(database)) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        return copy;
    }

    private static void assertNoGap(Path database) {
        try {
            var _ = writesIn(database);
        } catch (StoreException refused) {
            assertThat(refused.isDamaged()).as(refused.getMessage()).isTrue();
        }
    }

    private static int play(String steps, Path path) {
        RocksDatabase database = RocksDatabase.open(path, new SpaceWait());
        int written = 0;
        for (String step : steps.split("", 0)) {
            if (step.equals("w")) {
                WriteSet writes = database.tryRead(WriteSet::new).orElseThrow();
                byte[] key = Keys.number(written++);
                TABLES.forEach(table -> writes.writes(table).put(key, Optional.of(new byte[5000])));
                database.write(writes);
            } else if (step.equals("f")) {
                database.flush();
            } else {
                database.close();
                database = RocksDatabase.open(path, new SpaceWait());
            }
        }
        database.close();
        return written;
    }

    /** How many writes the database has; fails unless each table has just the first so many. */
    private static int writesIn(Path path) {
        RocksDatabase database = RocksDatabase.open(path, new SpaceWait());
        try {
            List<List<Long>> keys = TABLES.stream()
                    .map(table -> database.tryRead(state -> keys(state, table)).orElseThrow())
                    .toList();
            int count = keys.getFirst().size();
            assertThat(Set.copyOf(keys))
                    .as(path.toString())
                    .isEqualTo(Set.of(LongStream.range(0, count).boxed().toList()));
            return count;
        } finally {
            database.close();
        }
    }

    private static List<Long> keys(StateReader state, Table table) {
        List<Long> keys = new ArrayList<>();
        state.scanPrefix(table, new byte[0], (key, _) -> keys.add(Keys.number(key)));
        return keys;
    }
}
