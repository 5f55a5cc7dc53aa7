package dev.agora.core.runtime;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Tells a bad sector from an error that passes: the former fails each time, at the same place. Blocks; safe for all threads. */
public final class BadSectors {
    private static final int TRIES = 8;
    private static final int PIECE_BYTES = 64 * 1024;

    /** Eight tries outlast a hiccup of two seconds. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    private BadSectors() {}

    /**
     * Looks into the failure of a reader that throws IOException for bad bytes too.
     *
     * @return true for a bad sector, false for bad bytes
     * @throws IOException when it was neither, so that the file may be sound
     */
    public static boolean haveCaused(Exception failure, Path file) throws IOException {
        Throwable cause = Causes.root(failure);
        boolean isOfTheSystem = cause instanceof FileSystemException
                || cause instanceof ClosedChannelException
                || (cause instanceof IOException
                        && Stream.of(cause.getStackTrace()).limit(1).anyMatch(StackTraceElement::isNativeMethod));
        if (isOfTheSystem && !areIn(file, PAUSE)) {
            throw new IOException(
                    "a read of " + file + " has failed (" + Causes.words(cause) + "); look at the device", failure);
        }
        return isOfTheSystem;
    }

    /** A small file, a character for each octet; the empty text when it has a bad sector. @throws IOException when it is absent, or the error may pass */
    public static String textOrEmpty(Path file) throws IOException {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException failed) {
            if (Files.isRegularFile(file) && haveCaused(failed, file)) {
                return "";
            }
            throw failed;
        }
    }

    /** Reads the whole file, without a pause between tries, also on an interrupted thread. @throws IOException when it cannot be opened, so that nothing is known */
    public static boolean areIn(Path file) throws IOException {
        AtomicBoolean areFound = new AtomicBoolean();
        Uninterrupted.run(() -> areFound.set(areIn(file, Duration.ZERO)));
        return areFound.get();
    }

    private static boolean areIn(Path file, Duration pause) throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
        try (FileChannel open = FileChannel.open(file)) {
            int failures = 0;
            while (failures < TRIES) {
                try {
                    if (open.read(piece.clear()) < 0) {
                        return false;
                    }
                    failures = 0;
                } catch (ClosedChannelException interrupted) {
                    throw interrupted;
                } catch (IOException failed) {
                    failures++;
                    LockSupport.parkNanos(pause.toNanos());
                }
            }
            return true;
        }
    }
}
