package dev.agora.core.store.rocks;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the files of a database, and decides when those of messages are rewritten. The two belong together: after a compaction has met damage, RocksDB refuses all
 * writes. Safe for all threads, which take turns.
 */
final class Upkeep implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Upkeep.class);
    private static final double GARBAGE_SHARE = 0.2;

    /** The share of the files of messages, the oldest first, that RocksDB's own collection takes; its default. */
    private static final double USUAL_SHARE = 0.25;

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

    /** Published to all threads. */
    private volatile boolean hasDamagedFile;

    private double collectedShare;

    Upkeep(RocksDB db, ColumnFamilyHandle messages, MessageRepair repair) {
        this.db = db;
        this.messages = messages;
        this.repair = repair;
    }

    /** Whether all files were checked, and nothing had to be repaired since. */
    boolean isChecked() {
        return checkedAt == repair.repaired();
    }

    /** Whether a damaged file is left, whose damaged messages are all repaired. One with a bad sector cannot be copied to a backup or a new node. */
    boolean wantsRewrite() {
        return hasDamagedFile && repair.unreadable() == 0;
    }

    /**
     * Compares the checksums of all files. Where a file of messages has a wrong one, {@code readMessages} must read them all, which repairs them. Ends early when
     * {@link #isCancelled}.
     *
     * @throws RocksDBException when a table is damaged
     */
    synchronized void check(Runnable readMessages) throws RocksDBException {
        long repaired = repair.repaired();
        boolean isSound = true;
        for (String file : db.getLiveFiles(false).files) {
            if (isCancelled()) {
                return;
            }
            if (!isSoundOrGone(file)) {
                isSound = false;
                collect(0);
            }
        }
        if (!isSound) {
            readMessages.run();
            repaired = repair.repaired();
            soundSince = db.getLatestSequenceNumber();
            compact(List.of(messages)); // Until then, older rows point at the damage that newer ones have replaced.
        }
        if (!isCancelled()) {
            checkedAt = repaired;
            hasDamagedFile = !isSound;
        }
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
     * @throws RocksDBException when it is a damaged table
     */
    boolean isSound(Path file) throws RocksDBException {
        checkIfTable(file);
        try {
            return !file.toString().endsWith(".blob") || BlobFileCheck.isSound(file, messages.getID());
        } catch (IOException unreadable) {
            log.debug("{} cannot be read to its end: {}", file, unreadable.toString());
            return false;
        }
    }

    /** Passes any other kind of file. @throws RocksDBException when a checksum does not fit */
    static void checkIfTable(Path file) throws RocksDBException {
        if (file.toString().endsWith(".sst")) {
            try (Options plain = new Options();
                    SstFileReader reader = new SstFileReader(plain)) {
                reader.open(file.toString());
                reader.verifyChecksum();
            }
        }
    }

    /**
     * Has compactions rewrite the oldest files of messages only while a fifth of all their bytes is garbage, and returns whether they do. By itself RocksDB rewrites
     * a quarter of all mail with each compaction, also when nothing was ever deleted.
     */
    synchronized boolean weighGarbage() throws RocksDBException {
        boolean collects = mayMoveMessages()
                && db.getLongProperty(messages, "rocksdb.live-blob-file-garbage-size")
                        > GARBAGE_SHARE * db.getLongProperty(messages, "rocksdb.live-blob-file-size");
        collect(collects ? USUAL_SHARE : 0);
        return collects;
    }

    /**
     * Writes all files of these tables anew, without the rows that were deleted. By itself RocksDB drops such a row only when later writes happen to need a
     * compaction of its file. Returns false when it was cancelled, or a message is damaged.
     */
    synchronized boolean rewrite(Collection<ColumnFamilyHandle> tables) throws RocksDBException {
        if (!mayMoveMessages()) {
            return false;
        }
        double before = collectedShare;
        collect(1);
        try {
            compact(tables);
            hasDamagedFile &= isCancelled();
            return !isCancelled();
        } finally {
            collect(before);
        }
    }

    private boolean mayMoveMessages() throws RocksDBException {
        long oldest = db.getLongProperty("rocksdb.oldest-snapshot-sequence");
        return isChecked() && repair.unreadable() == 0 && (oldest == 0 || oldest >= soundSince);
    }

    private void compact(Collection<ColumnFamilyHandle> tables) throws RocksDBException {
        for (ColumnFamilyHandle table : tables) {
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
    }

    /** Has compactions move the messages out of this share of the files. */
    private void collect(double share) throws RocksDBException {
        if (share != collectedShare) {
            db.setOptions(
                    messages,
                    MutableColumnFamilyOptions.builder()
                            .setDisableAutoCompactions(share == 1) // Each would move the newest messages once more.
                            .setEnableBlobGarbageCollection(share > 0)
                            .setBlobGarbageCollectionAgeCutoff(share)
                            .build());
            collectedShare = share;
        }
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
