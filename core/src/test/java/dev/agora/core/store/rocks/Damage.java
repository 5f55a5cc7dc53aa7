package dev.agora.core.store.rocks;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;

/** Damages the files of a store, as a disk would. */
public final class Damage {
    private Damage() {}

    /** The largest file below a folder whose name ends so. */
    public static Path largest(Path folder, String end) throws IOException {
        return below(folder.toFile())
                .filter(file -> file.getName().endsWith(end))
                .max(Comparator.comparingLong(File::length))
                .orElseThrow(() -> new NoSuchFileException(folder + "/*" + end))
                .toPath();
    }

    /** The MANIFEST in use of the only database below a folder. */
    public static Path manifest(Path folder) throws IOException {
        Path current = largest(folder, "CURRENT");
        return current.resolveSibling(Files.readString(current).strip());
    }

    /** {@link Files#walk} fails when a compaction deletes a file meanwhile. */
    private static Stream<File> below(File file) {
        File[] within = file.listFiles();
        return within == null ? Stream.of(file) : Stream.of(within).flatMap(Damage::below);
    }

    /** Turns over one bit of the byte at an offset; a negative one counts from the end. */
    public static void flip(Path file, int offset) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        bytes[Math.floorMod(offset, bytes.length)] ^= 1;
        Files.write(file, bytes, StandardOpenOption.WRITE);
    }
}
