package dev.agora.core.store.rocks;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.HeldFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that somebody has removed the directory of an open database, or its write-ahead log (WAL). RocksDB goes on writing to removed files,
 * and only the next start would miss them (ADR 136). Safe for all threads, which take turns.
 */
final class FilesInUse {
    private static final Logger log = LoggerFactory.getLogger(FilesInUse.class);

    private final Path directory;
    private final HeldFile lock;
    private final Runnable renewWal;

    /** A WAL that was there at the last look. While it is, the directory need not be listed. */
    private Optional<Path> wal = Optional.empty();

    private volatile boolean isRemoved; // Published to the health checks.

    /** {@code renewWal} writes all rows into tables, and begins a new WAL. */
    FilesInUse(Path directory, Runnable renewWal) {
        this.directory = directory;
        this.lock = HeldFile.at(directory.resolve("LOCK"));
        this.renewWal = renewWal;
    }

    /** Looks at the files, and saves from memory what a removed WAL held. Blocks. */
    synchronized void look() {
        isRemoved = areDisplaced();
        try {
            if (isRemoved || (wal.isPresent() && DurableFiles.exists(wal.get()))) {
                return;
            }
            wal = DurableFiles.entries(directory, "*.log").reversed().stream().findFirst();
            if (wal.isEmpty()) {
                renewWal.run();
                log.warn(
                        "the *.log in {} was removed, and its rows are saved from memory: keep cleaners out of data.path",
                        directory);
            }
        } catch (IOException | UncheckedIOException | StoreException failed) {
            // The database itself has warned of a failed flush.
            log.debug("the WAL in {} is looked at again later", directory, failed);
        }
    }

    /** Whether the directory is not the one that was opened. A cleaner that took only the empty {@code LOCK} has done no harm. Blocks. */
    boolean areDisplaced() {
        return lock.isDisplaced()
                && (Files.exists(directory.resolve("LOCK")) || Files.notExists(directory.resolve("CURRENT")));
    }

    /** That the last look found them displaced, with the remedy; else empty. Does not block. */
    Optional<String> removal() {
        return isRemoved
                ? Optional.of(
                        "the store in " + directory + " was removed or replaced while the node ran, so backups fail,"
                                + " and mail will stop. Stop what changes data.path, then restart the node. If no other node has its"
                                + " mail, save that first by 'agora export'")
                : Optional.empty();
    }
}
