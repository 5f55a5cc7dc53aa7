package dev.agora.core.store.rocks;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.rocksdb.DBOptions;

/**
 * Makes RocksDB notice that writes are missing between its tables and its write-ahead log (WAL). By itself it takes a MANIFEST that lost its end for an
 * older one, deletes the newest tables, and replays the WAL upon the rest. The replica would lack mail and claim to have applied it. Safe for all threads.
 */
final class WalTracking {
    private WalTracking() {}

    /** New options with which a database opens as it once was, or not at all. The Raft log has what came later. The caller must flush
     * before its first write, for the WAL of the last run is not tracked. */
    static DBOptions options() {
        Properties names = new Properties(); // The Java API has no setters for these.
        names.setProperty("track_and_verify_wals_in_manifest", "true");
        names.setProperty("track_and_verify_wals", "true");
        return DBOptions.getDBOptionsFromProps(names)
                .setAvoidFlushDuringRecovery(true) // That flush is not tracked.
                .setAtomicFlush(true); // Nor is that WAL synced before tables are flushed from it (ADR 91).
    }

    /**
     * Gives a copy of a database an empty WAL if it has none, for RocksDB would refuse it. Cleaners take {@code *.log} for reports. A copy was flushed before it was
     * made, so it is consistent without its WAL.
     */
    static void completeCopy(Path copy) throws IOException {
        if (DurableFiles.entries(copy, "*.log").isEmpty()) {
            Files.createFile(copy.resolve("000001.log"));
        }
    }
}
