package dev.agora.core.store.rocks;

import java.util.Collection;
import java.util.function.BooleanSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/**
 * Writes all files of a database anew, without the rows that were deleted. By itself RocksDB drops a deleted row only when later writes happen to need a
 * compaction of its file. One thread at a time runs it, and any thread may cancel it.
 */
final class Rewrite implements AutoCloseable {
    /** The share of the files of messages, the oldest first, that RocksDB's own collection takes; its default. */
    private static final double USUAL_SHARE = 0.25;

    // RocksDB watches the flag of cancellation only if it was set before the compaction began.
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)
            .setCanceled(false);

    /** Rewrites these tables, and returns false when it was cancelled. Afterwards the garbage of {@code messages} is collected if {@code isCollecting}. */
    boolean run(
            RocksDB db,
            Collection<ColumnFamilyHandle> tables,
            ColumnFamilyHandle messages,
            BooleanSupplier isCollecting)
            throws RocksDBException {
        collect(db, messages, true, 1);
        try {
            for (ColumnFamilyHandle table : tables) {
                db.compactRange(table, null, null, options);
            }
            return true;
        } catch (RocksDBException failed) {
            if (failed.getStatus() != null && failed.getStatus().getCode() == Status.Code.Incomplete) {
                return false;
            }
            throw failed;
        } finally {
            collect(db, messages, isCollecting.getAsBoolean(), USUAL_SHARE);
        }
    }

    private static void collect(RocksDB db, ColumnFamilyHandle messages, boolean isOn, double share)
            throws RocksDBException {
        db.setOptions(
                messages,
                MutableColumnFamilyOptions.builder()
                        .setEnableBlobGarbageCollection(isOn)
                        .setBlobGarbageCollectionAgeCutoff(share)
                        .build());
    }

    /** Ends the run that is under way, and all later ones. */
    void cancel() {
        options.setCanceled(true);
    }

    boolean isCancelled() {
        return options.canceled();
    }

    @Override
    public void close() {
        options.close();
    }
}
