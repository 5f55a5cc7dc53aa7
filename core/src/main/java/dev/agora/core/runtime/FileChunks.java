package dev.agora.core.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a file in chunks, and tells a failure of the file from one of whoever takes them. Blocks; safe for all threads. */
public final class FileChunks {
    private static final int CHUNK_BYTES = 128 * 1024;

    private FileChunks() {}

    /** Takes bytes of a file. */
    @FunctionalInterface
    public interface Taker {
        /** The first {@code count} of them. */
        void take(byte[] bytes, int count) throws IOException;
    }

    /** Returns why the file could not be read to its end; empty when it was. @throws IOException when {@code taker} does */
    public static Optional<IOException> read(Path file, Taker taker) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        boolean isTaking = false;
        try (InputStream input = Files.newInputStream(file)) {
            for (int count = input.read(chunk); count >= 0; count = input.read(chunk)) {
                isTaking = true;
                taker.take(chunk, count);
                isTaking = false;
            }
            return Optional.empty();
        } catch (IOException failed) {
            if (isTaking) {
                throw failed;
            }
            return Optional.of(failed);
        }
    }
}
