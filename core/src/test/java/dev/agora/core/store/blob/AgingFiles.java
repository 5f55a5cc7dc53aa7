package dev.agora.core.store.blob;

import dev.agora.core.store.Store;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The blob files of a node, for tests that let their pins run out and sweep at a chosen moment. */
public final class AgingFiles {
    private static final Duration RETENTION = Duration.ofHours(1);

    /** The files. */
    public final BlobFiles files;

    private final AtomicLong nanos = new AtomicLong();

    /** Opens a folder. Time stands still. */
    public AgingFiles(Path folder) {
        try {
            files = BlobFiles.open(folder, nanos::get);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Lets all pins run out. */
    public void age() {
        nanos.addAndGet(2 * RETENTION.toNanos());
    }

    /** Removes the files that have no pin, and that {@code store} does not name. */
    public void sweep(Store store) {
        try {
            files.sweep(
                    RETENTION,
                    Integer.MAX_VALUE,
                    blob -> store.read(reads -> reads.largeBlob(blob)).isPresent());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
