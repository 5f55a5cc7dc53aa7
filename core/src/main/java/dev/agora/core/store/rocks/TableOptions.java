package dev.agora.core.store.rocks;

import dev.agora.core.store.row.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.IndexType;
import org.rocksdb.LRUCache;
import org.rocksdb.RocksDB;

/** How RocksDB caches, filters and compacts each table. One for each database, which makes it before it opens and closes it when it ends. */
final class TableOptions implements AutoCloseable {
    private static final long MIB = 1024 * 1024;

    /** The heap's limit follows the memory of the machine or container. On a small one the store takes less too, or the kernel would kill the node. */
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();

    /** Rows that only memory and RocksDB's own log hold, of all tables together; a start reads them again. */
    static final long UNFLUSHED_BYTES = Math.min(96 * MIB, HEAP_BYTES / 4);

    /** For blocks of all tables together; by itself each table would take 32 MiB. */
    private static final long CACHE_BYTES = Math.min(64 * MIB, HEAP_BYTES / 8);

    private static final long BLOB_FILE_FROM_BYTES = 4096;

    /** Bits a key that tell, for one key of a hundred wrongly, that a file may have it. Each delivery asks for keys that are new. */
    private static final double FILTER_BITS = 10;

    /** Tables that each write asks for a key which they lack. Their filters stay in memory, and their rows in memory have one too. */
    private static final Set<Table> OFTEN_MISSED =
            Set.of(Table.OPERATIONS, Table.DELIVERIES, Table.THREAD_KEYS, Table.THREADS, Table.BLOBS);

    /** Of the 64 MiB that a table may have in memory: 128 KiB, or ten bits for each of 100,000 keys. */
    private static final double MEMORY_FILTER_SHARE = 1 / 512.0;

    /** Twice RocksDB's number. Messages fill the memory, so a flush brings each other table a small file, and merging that rewrites a whole level (ADR 95). */
    private static final int FLUSHES_FOR_COMPACTION = 8;

    /** Each merge of flushes rewrites this level, so it should be about their size. RocksDB's 256 MiB are meant for flushes of 64 MiB (ADR 105). */
    private static final long FIRST_LEVEL_BYTES = 4 * MIB;

    private static final Set<Table> LONG_ROWS = Set.of(Table.EMAILS, Table.SUMMARIES);
    private static final long LONG_ROWS_FIRST_LEVEL_BYTES = 32 * MIB;

    /** Flushes of messages that may wait for a long compaction of their table. RocksDB would hold all writes up at 20. */
    private static final int MOST_WAITING_FILES = 1000;

    /** The applying thread scans these tables, and steps over each deleted row until a compaction drops it. A user could pile up millions. */
    private static final Set<Table> OFTEN_DELETED = Set.of(
            Table.META,
            Table.METADATA,
            Table.OBJECTS,
            Table.SUBSCRIPTIONS,
            Table.MAILBOXES,
            Table.MAILBOX_NAMES,
            Table.DUE,
            Table.UPLOADS);

    /** A scan that steps over many deleted rows in memory has them flushed, and a file with many is compacted at once. RocksDB's Java classes lack these options. */
    private static final Map<String, String> DROPS_DELETED = Map.of(
            "memtable_op_scan_flush_trigger", "30000",
            "memtable_avg_op_scan_flush_trigger", "4",
            "table_properties_collectors", "{id=CompactOnDeletionCollector;window_size=10000;deletion_trigger=4000}");

    /** Of RocksDB's files. Its own choice rises with its releases, and the version of Agora before could not read them. */
    private static final int FILE_FORMAT = 7;

    private final LRUCache cache = new LRUCache(CACHE_BYTES);
    private final BloomFilter filter = new BloomFilter(FILTER_BITS);
    private final List<ColumnFamilyDescriptor> families = new ArrayList<>();

    /** {@code present} names the column families that the database has. RocksDB opens it only with all, so also with those that a later version has added (ADR 135). */
    TableOptions(List<byte[]> present) {
        families.add(
                new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY, plain(new ColumnFamilyOptions(), false)));
        for (Table table : Table.values()) {
            families.add(new ColumnFamilyDescriptor(table.columnFamily().getBytes(StandardCharsets.UTF_8), of(table)));
        }
        for (byte[] name : present) {
            if (families.stream().noneMatch(known -> Arrays.equals(known.getName(), name))) {
                families.add(new ColumnFamilyDescriptor(name, plain(new ColumnFamilyOptions(), false)));
            }
        }
    }

    /** RocksDB's default column family, which stays empty, then those of the tables in their order, then unknown ones. */
    List<ColumnFamilyDescriptor> families() {
        return families;
    }

    /** A file's index and filter go through the cache if they are partitioned. Whole ones are quicker, but stay in memory beside it (ADR 124). */
    private ColumnFamilyOptions plain(ColumnFamilyOptions options, boolean hasWholeFilters) {
        BlockBasedTableConfig format = new BlockBasedTableConfig()
                .setFormatVersion(FILE_FORMAT)
                .setBlockCache(cache)
                .setFilterPolicy(filter)
                .setIndexType(IndexType.kTwoLevelIndexSearch)
                .setPartitionFilters(!hasWholeFilters);
        return options.setTableFormatConfig(format).setCompressionType(CompressionType.LZ4_COMPRESSION);
    }

    private ColumnFamilyOptions of(Table table) {
        ColumnFamilyOptions family = plain(
                OFTEN_DELETED.contains(table) ? droppingDeleted() : new ColumnFamilyOptions(),
                OFTEN_MISSED.contains(table));
        if (OFTEN_MISSED.contains(table)) {
            family.setMemtableWholeKeyFiltering(true).setMemtablePrefixBloomSizeRatio(MEMORY_FILTER_SHARE);
        }
        if (table == Table.BLOBS) {
            // With less, all tables are flushed twice: once for this one, and once for the log (ADR 91).
            family.setWriteBufferSize(UNFLUSHED_BYTES)
                    .setLevel0SlowdownWritesTrigger(MOST_WAITING_FILES)
                    .setLevel0StopWritesTrigger(2 * MOST_WAITING_FILES)
                    .setEnableBlobFiles(true)
                    .setMinBlobSize(BLOB_FILE_FROM_BYTES)
                    .setBlobCompressionType(CompressionType.LZ4_COMPRESSION);
        } else {
            // Not for messages: only a compaction gives the space of deleted ones back.
            family.setLevel0FileNumCompactionTrigger(FLUSHES_FOR_COMPACTION)
                    .setMaxBytesForLevelBase(
                            LONG_ROWS.contains(table) ? LONG_ROWS_FIRST_LEVEL_BYTES : FIRST_LEVEL_BYTES);
        }
        return family;
    }

    private static ColumnFamilyOptions droppingDeleted() {
        Properties options = new Properties();
        options.putAll(DROPS_DELETED);
        return Objects.requireNonNull(
                ColumnFamilyOptions.getColumnFamilyOptionsFromProps(options), "RocksDB refuses " + options);
    }

    @Override
    public void close() {
        families.forEach(family -> family.getOptions().close());
        filter.close();
        cache.close();
    }
}
