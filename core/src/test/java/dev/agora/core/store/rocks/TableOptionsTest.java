package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.store.MailReads;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteOptions;

/** The index and the filter of a file are read in partitions, when they are needed. */
class TableOptionsTest {
    @TempDir
    private Path folder;

    @BeforeAll
    static void loadLibrary() {
        RocksLibrary.load();
    }

    /** A whole filter takes 1.25 bytes for each row, and the whole index of these rows 0.5. */
    @ParameterizedTest
    @CsvSource({"EMAILS, 0.1", "BLOBS, 1.35"})
    void anOpenFileTakesLittleMemoryBesideTheCache(Table table, double bytesPerRow) throws RocksDBException {
        int rows = 200_000;
        fill(table, rows, 100);

        long bytes = inOpened(table, (db, family) -> db.getLongProperty(family, "rocksdb.estimate-table-readers-mem"));

        assertThat(bytes).isBetween(1L, Math.round(rows * bytesPerRow));
    }

    @Test
    void theCheckOfAFileReadsEachPartition() throws IOException, RocksDBException {
        fill(Table.EMAILS, 10_000, 0);
        Path file = Damage.largest(folder, ".sst");

        // Filter and index are the last 14 KB of the file.
        for (int offset = -20_000; offset < 0; offset += 500) {
            Damage.flip(file, offset);
            assertThatThrownBy(() -> Upkeep.checkIfTable(file), "damage at %d", offset)
                    .isInstanceOf(RocksDBException.class);
            Damage.flip(file, offset);
            Upkeep.checkIfTable(file);
        }
    }

    /** A later version makes its tables when it starts, long before the log's format lets it use them. */
    @Test
    void aDatabaseWithATableOfALaterVersionIsUsed() throws RocksDBException {
        var _ = inOpened(Table.META, (db, meta) -> {
            db.put(meta, Keys.EPOCH, Keys.number(5));
            try (var later = db.createColumnFamily(new ColumnFamilyDescriptor(Keys.text("later")))) {
                return later.getID();
            }
        });

        RocksDatabase database = RocksDatabase.open(folder, new SpaceWait());
        try {
            assertThat(database.tryRead(state -> new MailReads(state).epoch())).contains(5L);
        } finally {
            database.close();
        }
    }

    private void fill(Table table, int rows, int bytesEach) throws RocksDBException {
        var _ = inOpened(table, (db, family) -> {
            try (WriteOptions unlogged = new WriteOptions().setDisableWAL(true)) {
                for (int row = 0; row < rows; row++) {
                    db.put(family, unlogged, Keys.number(row), new byte[bytesEach]);
                }
                db.compactRange(family);
            }
            return rows;
        });
    }

    private interface Use {
        long of(RocksDB db, ColumnFamilyHandle family) throws RocksDBException;
    }

    private long inOpened(Table table, Use use) throws RocksDBException {
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (TableOptions tables = new TableOptions(List.of());
                DBOptions options = new DBOptions().setCreateIfMissing(true).setCreateMissingColumnFamilies(true);
                RocksDB db = RocksDB.open(options, folder.toString(), tables.families(), handles)) {
            return use.of(db, handles.get(1 + table.ordinal()));
        }
    }
}
