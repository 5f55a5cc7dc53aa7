package dev.agora.core.store.rocks;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.rocksdb.RocksDBException;

/**
 * Lists the tables of a checkpoint, and the checksums of the files that say how they belong together. RocksDB would take a MANIFEST that lost its end for that of
 * an older checkpoint. The list lies among the files and travels with them. Safe for all threads.
 */
final class CheckpointList {
    private static final String FILE = "CONTENTS";

    private CheckpointList() {}

    static void write(Path checkpoint) throws IOException {
        DurableFiles.replace(
                checkpoint.resolve(FILE), String.join("\n", lines(checkpoint)).getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Passes a checkpoint of an earlier version, which has no list. @throws StoreException when a listed file is absent or changed */
    static void require(Path checkpoint) throws IOException {
        Path list = checkpoint.resolve(FILE);
        if (Files.exists(list)
                && !lines(checkpoint).containsAll(Files.readAllLines(list, StandardCharsets.ISO_8859_1))) {
            throw new StoreException(
                    "the copy of the store is damaged: a file of " + list + " is absent or changed", null, true, false);
        }
    }

    private static Set<String> lines(Path checkpoint) throws IOException {
        Set<String> lines = new LinkedHashSet<>();
        for (Path file : DurableFiles.entries(checkpoint)) {
            String name = file.getFileName().toString();
            if (name.endsWith(".sst")) {
                lines.add(name);
            } else if (name.matches("CURRENT|MANIFEST-\\d+")) {
                lines.add(name + " " + checksum(file));
            }
        }
        return lines;
    }

    private static long checksum(Path file) throws IOException {
        try (CheckedInputStream input = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            input.transferTo(OutputStream.nullOutputStream());
            return input.getChecksum().getValue();
        }
    }

    /** Why it cannot be sent; empty when it can. Damaged messages are left to whoever gets the copy, for they can be repaired. */
    static Optional<String> damage(Path checkpoint) {
        try {
            require(checkpoint);
            for (Path file : DurableFiles.entries(checkpoint)) {
                Upkeep.checkIfTable(file);
                if (!file.toString().endsWith(".sst")) {
                    Files.copy(file, OutputStream.nullOutputStream()); // A bad sector would end each transfer.
                }
            }
            return Optional.empty();
        } catch (IOException | RocksDBException | StoreException failed) {
            if (Causes.isShortage(failed)) {
                throw new StoreException("a snapshot cannot be checked: " + Causes.words(failed), failed);
            }
            return Optional.of(Causes.words(failed));
        }
    }
}
