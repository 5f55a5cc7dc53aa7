package dev.agora.core.store.rocks;

import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.SstFileReader;
import org.rocksdb.TableProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of a database, and compacts them for a {@link Rewrite}. The two belong together: after a compaction has met damage, RocksDB refuses all
 * writes. Safe for all threads, which take turns.
 */
final class Upkeep implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Upkeep.class);

    /** Larger than any table. RocksDB would split a compaction, and choose the oldest files anew for each part. */
    private static final long UNSPLIT_BYTES = 1L << 50;

    /** Keeps a share of the files from being rounded down to one file fewer. */
    private static final double ROUNDING = 0.01;

    private final RocksDB db;
    private final ColumnFamilyHandle messages;
    private final MessageRepair repair;

    // RocksDB watches the flag of cancellation only if it was set before the compaction began.
    private final CompactRangeOptions compaction = new CompactRangeOptions()
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)
            .setCanceled(false);

    /** The count of repairs at the last whole check, -1 before the first; published to all threads. */
    private volatile long checkedAt = -1;

    /** RocksDB's sequence number after the last repairs. An older snapshot keeps the damaged rows alive. */
    private long soundSince;

    /** Files of messages that failed the last whole check; published to all threads. */
    private volatile List<String> damagedFiles = List.of();

    Upkeep(RocksDB db, ColumnFamilyHandle messages, MessageRepair repair) {
        this.db = db;
        this.messages = messages;
        this.repair = repair;
    }

    /** Whether all files were checked, and nothing had to be repaired since. */
    boolean isChecked() {
        return checkedAt == repair.repaired();
    }

    /** Whether the database or its last copy has a damaged file, whose messages are all repaired. One with a bad sector cannot be copied to a backup or a new node. */
    boolean hasRepairedFile() {
        return repair.unreadable() == 0 && !damagedFiles.isEmpty();
    }

    /**
     * Compares the checksums of all files. Where a file of messages has a wrong one, {@code readMessages} must read them all, which repairs them. Ends early when
     * {@link #isCancelled}.
     *
     * @throws RocksDBException when a table is damaged
     */
    synchronized void check(Runnable readMessages) throws RocksDBException {
        long repaired = repair.repaired();
        List<String> damaged = new ArrayList<>();
        for (String file : db.getLiveFiles(false).files) {
            if (isCancelled()) {
                return;
            }
            if (!isSoundOrGone(file)) {
                damaged.add(file);
            }
        }
        if (!damaged.isEmpty()) {
            readMessages.run();
            repaired = repair.repaired();
            soundSince = db.getLatestSequenceNumber();
            compact(messages); // Until then, older rows point at the damage that newer ones have replaced.
        }
        if (!isCancelled()) {
            checkedAt = repaired;
            damagedFiles = damaged;
        }
    }

    /** Checks only what {@link #moveMessages} reads for these files. That also brings them into memory in one run, for a compaction reads them in turns. */
    boolean areSound(List<Path> messageFiles) throws RocksDBException {
        Stream<String> tables = db.getColumnFamilyMetaData(messages).levels().stream()
                .flatMap(level -> level.files().stream())
                .map(SstFileMetaData::fileName);
        for (String file : Stream.concat(tables, messageFiles.stream().map(path -> "/" + path.getFileName()))
                .toList()) {
            if (isCancelled() || !isSoundOrGone(file)) {
                return false;
            }
        }
        return true;
    }

    /** A file that is gone was merged into another one meanwhile. */
    private boolean isSoundOrGone(String file) throws RocksDBException {
        try {
            return isSound(Path.of(db.getName(), file))
                    || !db.getLiveFiles(false).files.contains(file);
        } catch (RocksDBException failed) {
            if (db.getLiveFiles(false).files.contains(file)) {
                throw failed;
            }
            return true;
        }
    }

    /**
     * Compares the checksums of one file of the database or of a copy; false when it holds messages and one does not fit.
     *
     * @throws RocksDBException when it is a damaged table, or the process can open no file
     */
    boolean isSound(Path file) throws RocksDBException {
        checkIfTable(file);
        try {
            return !file.toString().endsWith(".blob") || BlobFileCheck.isSound(file, messages.getID());
        } catch (IOException unreadable) {
            if (Causes.isShortage(unreadable)) {
                throw new RocksDBException(Causes.words(unreadable));
            }
            log.debug("{} cannot be read to its end: {}", file, unreadable.toString());
            return false;
        }
    }

    /** Passes any other kind of file. @throws RocksDBException when a checksum does not fit */
    static void checkIfTable(Path file) throws RocksDBException {
        if (file.toString().endsWith(".sst")) {
            // The partitions of a filter are checked only when a reader with a filter policy opens the file.
            try (BloomFilter any = new BloomFilter();
                    Options filtering =
                            new Options().setTableFormatConfig(new BlockBasedTableConfig().setFilterPolicy(any));
                    SstFileReader reader = new SstFileReader(filtering)) {
                reader.open(file.toString());
                reader.verifyChecksum();
            }
        }
    }

    /** The files of messages, by their numbers: the oldest first. */
    NavigableMap<Long, Path> messageFiles() throws RocksDBException {
        NavigableMap<Long, Path> files = new TreeMap<>();
        for (String file : db.getLiveFiles(false).files) {
            if (file.endsWith(".blob")) {
                files.put(Long.valueOf(file.substring(1, file.indexOf('.'))), Path.of(db.getName(), file));
            }
        }
        return files;
    }

    /** The size of the table that says where each message is. It also holds the smallest ones. */
    long indexBytes() throws RocksDBException {
        return db.getLongProperty(messages, "rocksdb.live-sst-files-size");
    }

    /** The size of the files of messages. */
    long messageBytes() throws RocksDBException {
        return db.getLongProperty(messages, "rocksdb.live-blob-file-size");
    }

    /** Estimates the bytes of deleted messages. RocksDB counts them only in a compaction, and without new mail none comes; until then each counts as an average one. */
    long garbageBytes() throws RocksDBException {
        long rows = db.getLongProperty(messages, "rocksdb.num-entries-active-mem-table");
        long deletions = db.getLongProperty(messages, "rocksdb.num-deletes-active-mem-table");
        for (TableProperties file : db.getPropertiesOfAllTables(messages).values()) {
            rows += file.getNumEntries();
            deletions += file.getNumDeletions();
        }
        long counted = db.getLongProperty(messages, "rocksdb.live-blob-file-garbage-size");
        double share = Math.min(1, (double) deletions / Math.max(1, rows - deletions));
        return counted + (long) (share * (messageBytes() - counted));
    }

    /** Writes all files of these tables anew, without deleted rows. Returns false when it was cancelled. */
    synchronized boolean rewrite(Collection<ColumnFamilyHandle> tables) throws RocksDBException {
        for (ColumnFamilyHandle table : tables) {
            compact(table);
        }
        return !isCancelled();
    }

    /** Moves the messages out of so many of the oldest files, and writes their table anew. Returns false when it was cancelled, or a message is damaged. */
    synchronized boolean moveMessages(int files) throws RocksDBException {
        if (!mayMoveMessages()) {
            return false;
        }
        long usualBytes = db.getOptions(messages).maxCompactionBytes();
        try {
            // RocksDB rounds down, and counts the file that it flushes first.
            collect(Math.min(1, (files + ROUNDING) / messageFiles().size()), UNSPLIT_BYTES);
            compact(messages);
            damagedFiles = damagedFiles.stream()
                    .filter(db.getLiveFiles(false).files::contains)
                    .toList();
            return !isCancelled();
        } finally {
            collect(0, usualBytes);
        }
    }

    /** Whether all files were checked, and no reader still sees a damaged row. */
    synchronized boolean mayMoveMessages() throws RocksDBException {
        long oldest = db.getLongProperty("rocksdb.oldest-snapshot-sequence");
        return isChecked() && repair.unreadable() == 0 && (oldest == 0 || oldest >= soundSince);
    }

    private void compact(ColumnFamilyHandle table) throws RocksDBException {
        try {
            if (!isCancelled()) {
                db.compactRange(table, null, null, compaction);
            }
        } catch (RocksDBException failed) {
            if (!isCancelled()) {
                throw failed;
            }
        }
    }

    /** Has compactions move the messages out of this share of the files. */
    private void collect(double share, long compactionBytes) throws RocksDBException {
        db.setOptions(
                messages,
                MutableColumnFamilyOptions.builder()
                        .setDisableAutoCompactions(share > 0) // Each would move the next oldest messages.
                        .setMaxCompactionBytes(compactionBytes)
                        .setEnableBlobGarbageCollection(share > 0)
                        .setBlobGarbageCollectionAgeCutoff(share)
                        .build());
    }

    /** Ends the check or rewrite that is under way, and all later ones. */
    void cancel() {
        compaction.setCanceled(true);
    }

    /** Whether it was cancelled, or this thread is interrupted. */
    boolean isCancelled() {
        return compaction.canceled() || Thread.currentThread().isInterrupted();
    }

    @Override
    public void close() {
        compaction.close();
    }
}
