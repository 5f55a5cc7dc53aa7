package dev.agora.core.disk;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Measures the file system that holds a node's data. Safe for all threads. */
@FunctionalInterface
public interface DiskGauge {
    /** The space at this moment. @throws IOException when the file system does not tell */
    DiskSpace read() throws IOException;

    /** Measures the file system of a directory, or of its nearest parent while it does not exist. */
    static DiskGauge of(Path directory) {
        return () -> {
            Path present = directory.toAbsolutePath();
            while (!Files.exists(present) && present.getParent() != null) {
                present = present.getParent();
            }
            // Not by Files.getFileStore: it reads the list of all mounts first.
            File place = present.toFile();
            long total = place.getTotalSpace();
            if (total == 0) {
                throw new IOException(
                        "the file system of " + present + " does not tell its size; put data.path on a disk");
            }
            return new DiskSpace(place.getUsableSpace(), total);
        };
    }
}
