package dev.agora.distribution.faults;

import dev.agora.core.runtime.DurableFiles;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What happens to the data directories of nodes that are down. */
final class Disks {
    private Disks() {}

    /** Removes all that is in a directory; the directory stays. */
    static void wipe(Path directory) throws IOException {
        Tool.run("find", directory.toString(), "-mindepth", "1", "-delete");
    }

    /** Copies a directory as a backup does: names, bytes, rights and times of change stay, the files are new ones. */
    static void copy(Path from, Path to) throws IOException {
        Tool.run("cp", "-a", "--reflink=never", from.toString(), to.toString());
    }

    /** Keeps a copy beside a directory, for {@link #restore}. */
    static void save(Path directory) throws IOException {
        DurableFiles.deleteTree(saved(directory));
        copy(directory.resolve("."), saved(directory));
    }

    /** Replaces what a directory holds by its saved copy, which is used up. */
    static void restore(Path directory) throws IOException {
        restoreWithoutSync(directory);
        Tool.run("sync", "--file-system", directory.toString());
    }

    /** The same as {@code cp} leaves it: a power failure in the next half minute empties the files. */
    static void restoreWithoutSync(Path directory) throws IOException {
        wipe(directory);
        copy(saved(directory).resolve("."), directory);
        wipe(saved(directory));
    }

    private static Path saved(Path directory) {
        return Path.of(directory + ".copy");
    }

    /** The files below the directory whose relative path fits and that are not empty. */
    static List<Path> find(Path directory, Pattern files) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(Files::isRegularFile)
                    .filter(file ->
                            files.matcher(directory.relativize(file).toString()).matches())
                    .filter(file -> file.toFile().length() > 0)
                    .sorted()
                    .toList();
        } catch (UncheckedIOException changing) {
            return List.of(); // A running node removes files meanwhile.
        }
    }

    /** Turns over one bit of any file below the directory whose relative path fits. Returns what was changed. */
    static String flipBit(Path directory, Pattern files, Random random) throws IOException {
        List<Path> found = find(directory, files);
        if (found.isEmpty()) {
            throw new IOException("no file of " + directory + " fits " + files);
        }
        Path chosen = found.get(random.nextInt(found.size()));
        byte[] bytes = Files.readAllBytes(chosen);
        int at = random.nextInt(bytes.length);
        bytes[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        Files.write(chosen, bytes);
        return "byte " + at + " of " + bytes.length + " in " + directory.relativize(chosen);
    }
}
