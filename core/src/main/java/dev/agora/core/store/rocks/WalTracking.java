package dev.agora.core.store.rocks;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.rocksdb.DBOptions;

/**
 * Makes RocksDB notice that writes are missing between its tables and its write-ahead log (WAL). By itself it takes a MANIFEST that lost its end for an
 * older one, deletes the newest tables, and replays the WAL upon the rest. The replica would lack mail and claim to have applied it. Safe for all threads.
 */
final class WalTracking {
    private WalTracking() {}

    /** New options with which a database opens as it once was, or not at all. The Raft log has what came later. */
    static DBOptions options() {
        Properties names = new Properties(); // The Java API has no setters for these.
        names.setProperty("track_and_verify_wals_in_manifest", "true");
        names.setProperty("track_and_verify_wals", "true");
        return DBOptions.getDBOptionsFromProps(names).setAvoidFlushDuringRecovery(true); // That flush is not tracked.
    }

    /** To be called before a database is opened: the WAL files of the last run stay in use, and must be on disk before a later one is. */
    static void sync(Path database) throws IOException {
        for (Path file : Files.isDirectory(database) ? DurableFiles.entries(database) : List.<Path>of()) {
            if (file.toString().endsWith(".log")) {
                DurableFiles.sync(file);
            }
        }
    }
}
