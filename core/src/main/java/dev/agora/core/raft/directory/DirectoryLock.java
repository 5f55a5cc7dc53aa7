package dev.agora.core.raft.directory;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.HeldFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a second process out of a data directory. The locked file holds the pid of its owner. Safe for all threads. */
public final class DirectoryLock implements Closeable {
    static final String FILE = "lock";

    private static final Logger log = LoggerFactory.getLogger(DirectoryLock.class);

    /** The locks of this process, by their files' inodes. POSIX releases a lock when its process closes any descriptor of the file, so nobody may open these to look. */
    private static final Map<Object, DirectoryLock> OWN = new ConcurrentHashMap<>();

    private final FileChannel file;
    private final HeldFile name;

    private static final class InUseException extends IOException {
        InUseException(String message) {
            super(message);
        }
    }

    private DirectoryLock(FileChannel file, HeldFile name) {
        this.file = file;
        this.name = name;
    }

    /** Held until it is closed. @throws IOException when the directory is in use; the message says the remedy */
    static DirectoryLock take(Path directory) throws IOException {
        Path path = directory.resolve(FILE);
        FileChannel file =
                FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            if (!DurableFiles.tryLock(file)) {
                throw new InUseException("data directory " + directory + " is in use by pid " + holder(file)
                        + "; stop that process or choose another data.path");
            }
            file.truncate(0);
            String pid = Long.toString(ProcessHandle.current().pid());
            file.write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)), 0);
            DirectoryLock lock = new DirectoryLock(file, HeldFile.at(path));
            OWN.put(inode(path), lock);
            return lock;
        } catch (IOException | RuntimeException failure) {
            file.close();
            throw failure;
        }
    }

    /**
     * Locks {@code blobs} where it is a link or a mount. A copy of the data directory has the same files then, and its node would sweep away those
     * that it does not know. Log and store have locks of their own.
     *
     * @throws IOException when another node uses them
     */
    public static Closeable takeSharedBlobs(Path data) throws IOException {
        Path blobs = data.resolve(SetAside.BLOBS);
        try {
            return DirectoryCheck.partsElsewhere(data).contains(SetAside.BLOBS) ? take(blobs) : () -> {};
        } catch (InUseException used) {
            throw new IOException(
                    blobs + " leads to the large messages of a running node, and each would remove those of the other:"
                            + " give this node a copy of them",
                    used);
        } catch (IOException unwritable) { // That must stop only large messages.
            log.warn("{} is not locked, so start no copy of this node: {}", blobs, Causes.words(unwritable));
            return () -> {};
        }
    }

    /** Whether a process uses a data directory, be it this one. */
    public static boolean isTaken(Path directory) throws IOException {
        Path path = directory.resolve(FILE);
        if (!Files.exists(path)) {
            return false;
        }
        if (OWN.containsKey(inode(path))) {
            return true;
        }
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            return !DurableFiles.tryLock(file);
        }
    }

    /** Whether its file was removed or replaced, so that it keeps nobody out. */
    boolean isDisplaced() {
        return name.isDisplaced();
    }

    /** Releases it. Idempotent. */
    @Override
    public void close() throws IOException {
        OWN.values().remove(this);
        file.close();
    }

    private static String holder(FileChannel file) throws IOException {
        ByteBuffer pid = ByteBuffer.allocate(32);
        file.read(pid, 0);
        return new String(pid.array(), 0, pid.position(), StandardCharsets.US_ASCII).strip();
    }

    private static Object inode(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).fileKey();
    }
}
