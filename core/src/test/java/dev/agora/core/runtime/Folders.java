package dev.agora.core.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies a data directory for a test, as an operator or a snapshot of the disk would. Stateless. */
public final class Folders {
    private Folders() {}

    /** Copies all that is below {@code from} into {@code to}, which is absent or empty. */
    public static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (Path entry : DurableFiles.entries(from)) {
            Path target = to.resolve(entry.getFileName());
            if (Files.isDirectory(entry)) {
                copy(entry, target);
            } else {
                Files.copy(entry, target);
            }
        }
    }
}
