package dev.agora.core.store.rocks;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells a bad sector from an error that passes, by reading the file again. Blocks; safe for all threads. */
final class ReadErrors {
    private static final Pattern FILE = Pattern.compile("/(\\d+\\.(?:sst|blob)|MANIFEST-\\d+): Input/output error");

    private ReadErrors() {}

    /** Whether {@code failure} says that a file of the database could not be read, and all of that file can be read now. */
    static boolean hasPassed(Path database, String failure) {
        Matcher file = FILE.matcher(failure);
        if (!file.find()) {
            return false;
        }
        try (InputStream in = Files.newInputStream(database.resolve(file.group(1)))) {
            in.transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (NoSuchFileException gone) {
            return true; // RocksDB has dropped it, or will say that it is lost.
        } catch (IOException again) {
            return false;
        }
    }
}
