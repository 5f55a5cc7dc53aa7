package dev.agora.core.bootstrap.backup;

import dev.agora.core.runtime.DurableFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Lets one command write to a backup's directory, or several read it: a writer removes the files of the former backup. Copies by {@code cp -al} share the
 * lock's file, so readers lock a byte that is their directory's own. Confined to its command.
 */
public final class BackupLock {
    /** It stays, and so marks a directory whose first backup was interrupted. It holds the id of the cluster that wrote there last. */
    static final String FILE = "backup.lock";

    private BackupLock() {}

    /** Held until it is closed. @throws IOException when another command uses the directory */
    static Closeable forWriting(Path root, String cluster) throws IOException {
        // Written only when it changes: a full disk must not keep a run from freeing the room of an interrupted one.
        boolean isNoted = lastCluster(root, "").equals(Optional.of(cluster));
        FileChannel file = FileChannel.open(root.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock(file, 0, false, "another backup is being written to " + root + ": give each node a directory");
        lock(file, ownByte(root), false, root + " is being verified or restored: back up when that has ended");
        try {
            if (!isNoted) {
                file.write(ByteBuffer.wrap(cluster.getBytes(StandardCharsets.UTF_8)), 0);
                file.force(true);
            }
            return file;
        } catch (IOException failed) {
            file.close();
            throw failed;
        }
    }

    /** The cluster that wrote to a directory last, or {@code otherwise} when that was not noted; empty when none did. Not while this process holds the lock. */
    static Optional<String> lastCluster(Path root, String otherwise) throws IOException {
        if (!DurableFiles.exists(root.resolve(FILE))) {
            return Optional.empty();
        }
        String noted = Files.readString(root.resolve(FILE), StandardCharsets.ISO_8859_1);
        return Optional.of(noted.isEmpty() ? otherwise : noted);
    }

    /** Held until it is closed. Where no lock can be had, as on some shares, the backup is read without one. @throws IOException when a backup is being written */
    public static Closeable forReading(Path root) throws IOException {
        if (!Files.isRegularFile(root.resolve(FILE))) {
            return () -> {};
        }
        try {
            FileChannel file = FileChannel.open(root.resolve(FILE));
            lock(
                    file,
                    ownByte(root),
                    true,
                    "a new backup is being written to " + root
                            + ": wait for it, or end that command to keep the former one");
            return file;
        } catch (TakenException taken) {
            throw taken;
        } catch (IOException noLocksHere) {
            return () -> {};
        }
    }

    private static long ownByte(Path root) throws IOException {
        return 1L + Math.floorMod((Long) Files.getAttribute(root, "unix:ino"), Integer.MAX_VALUE - 1);
    }

    /** Closes the file when it throws. */
    private static void lock(FileChannel file, long position, boolean isShared, String refusal) throws IOException {
        boolean isHeld = false;
        try {
            isHeld = DurableFiles.tryLock(file, position, 1, isShared);
        } finally {
            if (!isHeld) {
                file.close();
            }
        }
        if (!isHeld) {
            throw new TakenException(refusal);
        }
    }

    private static final class TakenException extends IOException {
        TakenException(String message) {
            super(message);
        }
    }
}
