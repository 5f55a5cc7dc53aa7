package dev.agora.core.store.rocks;

import dev.agora.core.runtime.BadSectors;
import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * The store's directory: {@code LOCK}, {@code FORMAT} with the number of the format, {@code ACTIVE} with the name of the database in use, and
 * {@code db-N} directories. A copy is switched in by replacing {@code ACTIVE} atomically; directories that it does not name are left over from
 * a kill and are removed at opening.
 */
final class StoreDirectory implements AutoCloseable {
    private static final String ACTIVE = "ACTIVE";
    private static final String FORMAT = "FORMAT";
    private static final String REWRITTEN = "REWRITTEN";
    private static final String FIRST = "db-1";

    private final Path root;
    private final FileChannel channel;
    private String active;

    /** Published to all threads. */
    private volatile boolean isRewritten;

    /** Guarded by this. */
    private boolean isRewrittenSinceCheckpointBegan;

    private StoreDirectory(Path root, FileChannel channel, String active) {
        this.root = root;
        this.channel = channel;
        this.active = active;
        this.isRewritten = Files.exists(root.resolve(REWRITTEN));
    }

    /** Locks the directory for a store of this format, creating it where absent. @throws StoreException when another process holds it */
    static StoreDirectory open(Path root, int format) {
        try {
            requireFormat(root, format);
            Files.createDirectories(root);
            FileChannel channel =
                    FileChannel.open(root.resolve("LOCK"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                return lock(root, channel, format);
            } catch (IOException | RuntimeException failed) {
                channel.close();
                throw failed;
            }
        } catch (IOException failed) {
            throw new StoreException(
                    "data directory " + root + " cannot be used: " + failed
                            + "; check that it exists and may be written",
                    failed);
        }
    }

    private static StoreDirectory lock(Path root, FileChannel channel, int format) throws IOException {
        if (!DurableFiles.tryLock(channel)) {
            throw new StoreException(
                    "data directory " + root + " is in use by another process: stop that one, or"
                            + " start this one with another data.path",
                    null);
        }
        Path pointer = root.resolve(ACTIVE);
        String active =
                DurableFiles.exists(pointer) ? BadSectors.textOrEmpty(pointer).strip() : FIRST;
        List<String> present = databases(root);
        if (!present.contains(active) && !(present.isEmpty() && active.equals(FIRST))) {
            throw new StoreException(
                    "the store is damaged: " + pointer + " names none of " + present, null, true, false);
        }
        StoreDirectory directory = new StoreDirectory(root, channel, active);
        directory.removeOthers();
        if (format(root) != format) {
            directory.write(FORMAT, Integer.toString(format));
        }
        return directory;
    }

    /** The database in use. */
    Path database() {
        return root.resolve(active);
    }

    /** Whether the files were written anew since the last checkpoint, which still holds the old ones. */
    boolean isRewritten() {
        return isRewritten;
    }

    /** Sets {@link #isRewritten}, also for later starts. */
    synchronized void noteRewritten() throws IOException {
        isRewritten = true;
        isRewrittenSinceCheckpointBegan = true;
        write(REWRITTEN, "");
    }

    synchronized void beginCheckpoint() {
        isRewrittenSinceCheckpointBegan = false;
    }

    /** Clears {@link #isRewritten}, unless the checkpoint may hold files that were let go while it was taken. */
    synchronized void endCheckpoint() throws IOException {
        if (!isRewrittenSinceCheckpointBegan) {
            isRewritten = false;
            Files.deleteIfExists(root.resolve(REWRITTEN));
        }
    }

    /** Copies {@code source} beside the database in use and returns where. */
    Path copyOf(Path source) throws IOException {
        Path target = root.resolve(next());
        DurableFiles.deleteTree(target);
        Files.createDirectories(target);
        try {
            copy(source, target);
            WalTracking.completeCopy(target);
            DurableFiles.syncAll(DurableFiles.entries(target));
            DurableFiles.sync(target);
        } catch (IOException failed) {
            DurableFiles.deleteTree(target); // It may hold the space that lacked.
            throw failed;
        }
        return target;
    }

    /** Makes the last copy the database to open. */
    void useCopy() throws IOException {
        write(ACTIVE, next());
        active = next();
    }

    private String next() {
        return "db-" + (Integer.parseInt(active.substring("db-".length())) + 1);
    }

    /** The format that is noted; 0 when none is, or the note cannot be read: then the database's own row tells. */
    private static int format(Path root) throws IOException {
        Path file = root.resolve(FORMAT);
        String noted = DurableFiles.exists(file) ? BadSectors.textOrEmpty(file) : "";
        return noted.matches("\\d{1,9}") ? Integer.parseInt(noted) : 0;
    }

    /** Refuses a directory in which another format is noted. @throws StoreException with both formats and the remedy */
    static void requireFormat(Path root, int readable) throws IOException {
        int noted = format(root);
        if (noted != 0 && noted != readable) {
            throw new StoreException(
                    foreignFormat(root, noted, readable).getMessage() + ". If no other version has run here, "
                            + root.resolve(FORMAT) + " is damaged: remove it",
                    null);
        }
    }

    static StoreException foreignFormat(Path path, int found, int readable) {
        String remedy = found > readable
                ? ": start the version that wrote it, or a later one"
                : ", and that one was of a preview: start the version that wrote it and copy the mail by IMAP, or move the data directory away";
        return new StoreException(
                "the store in " + path + " has format " + found + ", this version reads " + readable + remedy, null);
    }

    private void write(String name, String content) throws IOException {
        DurableFiles.replace(root.resolve(name), content.getBytes(StandardCharsets.UTF_8));
    }

    private static void copy(Path source, Path target) throws IOException {
        try (Stream<Path> files = Files.list(source)) {
            for (Path file : files.filter(entry -> !Files.isDirectory(entry)).toList()) {
                Path copy = target.resolve(file.getFileName().toString());
                if (file.toString().endsWith(".sst") || file.toString().endsWith(".blob")) {
                    DurableFiles.linkOrCopy(file, copy); // RocksDB never changes these.
                } else {
                    Files.copy(file, copy);
                }
            }
        }
    }

    /** Removes databases other than the one in use. */
    void removeOthers() throws IOException {
        for (String name : databases(root)) {
            if (!name.equals(active)) {
                DurableFiles.deleteTree(root.resolve(name));
            }
        }
    }

    private static List<String> databases(Path root) throws IOException {
        return DurableFiles.entries(root).stream()
                .map(entry -> entry.getFileName().toString())
                .filter(name -> name.startsWith("db-"))
                .toList();
    }

    /** Closes it because of a failure, which also gets a failure of the closing. */
    void closeAfter(RuntimeException failed) {
        try {
            close();
        } catch (IOException alsoFailed) {
            failed.addSuppressed(alsoFailed);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close(); // This releases the lock.
    }
}
