package dev.agora.core.runtime;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Writes files so that a power failure leaves them whole. Each call waits for the disk, and an interrupt does not break it off. Stateless. */
public final class DurableFiles {
    /** How many files {@link #syncAll} syncs in the time of one. */
    public static final int SYNCS_AT_ONCE = 32;

    private static final Set<StandardOpenOption> FROM_THE_START =
            Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
    private static final Set<StandardOpenOption> BRIEFLY = Set.of(
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    private static final FileAttribute<?> PRIVATE =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final int PIECE_BYTES = 64 * 1024;

    private DurableFiles() {}

    /**
     * Gives a file new content, which only its owner may read. After a crash it has the old content or the new one. One caller at a time for each file.
     *
     * @throws IOException when the disk fails or is full
     */
    public static void replace(Path file, byte[] content) throws IOException {
        Path fresh = fresh(file);
        try {
            Uninterrupted.run(() -> write(fresh, ByteBuffer.wrap(content)));
        } catch (IOException failed) {
            Files.deleteIfExists(fresh); // On a full disk it would stay, empty or half.
            throw failed;
        }
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        syncParent(file);
    }

    /** Makes a directory that only its owner may enter, unless it exists; those above it are made as usual. It lasts once it is synced. */
    public static void createPrivateDirectory(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory.toAbsolutePath().getParent());
            Files.createDirectory(
                    directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        }
    }

    /** Where {@link #replace} writes before the new content takes the place of the old. */
    public static Path fresh(Path file) {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    /** Makes the content of a file last, or the names in a directory. */
    public static void sync(Path path) throws IOException {
        StandardOpenOption mode = Files.isDirectory(path) ? StandardOpenOption.READ : StandardOpenOption.WRITE;
        Uninterrupted.run(() -> {
            try (FileChannel channel = FileChannel.open(path, mode)) {
                channel.force(true);
            }
        });
    }

    /** The same for many. A file system serves the syncs that wait together with one write of its journal. Returns, or throws, when all have ended. */
    public static void syncAll(Collection<Path> paths) throws IOException {
        try (ExecutorService threads = Executors.newFixedThreadPool(
                SYNCS_AT_ONCE, Thread.ofPlatform().daemon().name("sync").factory())) {
            CompletableFuture.allOf(paths.stream()
                            .map(path -> CompletableFuture.runAsync(() -> syncUnchecked(path), threads))
                            .toArray(CompletableFuture[]::new))
                    .join();
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof UncheckedIOException disk) {
                throw disk.getCause();
            }
            throw failed;
        }
    }

    private static void syncUnchecked(Path path) {
        try {
            sync(path);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Cuts a file to a length, writes its content over itself, and makes it last. After a failed sync, Linux shows bytes that are not on the disk, and no later sync writes them. */
    public static void rewrite(Path file, long bytes) throws IOException {
        byte[] piece = new byte[PIECE_BYTES];
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(bytes);
            for (int count = open.read(piece); count > 0; count = open.read(piece)) {
                open.seek(open.getFilePointer() - count);
                open.write(piece, 0, count);
            }
            open.getFD().sync();
        }
    }

    /** Writes, syncs and reads a file in a folder, and leaves none. @throws IOException when the disk or the folder does not let it */
    public static void probe(Path folder) throws IOException {
        try (FileChannel file = FileChannel.open(folder.resolve("probe"), BRIEFLY)) {
            file.write(ByteBuffer.allocate(1));
            file.force(true);
            file.read(ByteBuffer.allocate(1), 0);
        }
    }

    /** Whether a file or directory is there. {@link Files#exists} says no when the disk fails, and its caller would go on without sound data. */
    public static boolean exists(Path path) throws IOException {
        try {
            path.getFileSystem().provider().checkAccess(path);
            return true;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    /** What a directory holds, sorted by name. */
    public static List<Path> entries(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /** Those of them whose name fits a glob. */
    public static List<Path> entries(Path directory, String glob) throws IOException {
        PathMatcher names = directory.getFileSystem().getPathMatcher("glob:" + glob);
        return entries(directory).stream()
                .filter(entry -> names.matches(entry.getFileName()))
                .toList();
    }

    /** Deletes a file, or a directory with all that is below it; nothing happens when there is none. Follows no link, and does not wait for the disk. */
    public static void deleteTree(Path tree) throws IOException {
        if (Files.isDirectory(tree, LinkOption.NOFOLLOW_LINKS)) {
            for (Path entry : entries(tree)) {
                deleteTree(entry);
            }
        }
        Files.deleteIfExists(tree);
    }

    /** Makes it last that a file or directory was made, renamed or removed. */
    public static void syncParent(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent != null) {
            sync(parent);
        }
    }

    private static void write(Path file, ByteBuffer bytes) throws IOException {
        try (FileChannel out = FileChannel.open(file, FROM_THE_START, PRIVATE)) {
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
    }

    /** Locks a file until its channel is closed; false when this process or another one holds the lock. */
    public static boolean tryLock(FileChannel file) throws IOException {
        return tryLock(file, 0, Long.MAX_VALUE, false);
    }

    /** The same for some bytes of it, which need not exist. Several processes may hold a shared lock. */
    public static boolean tryLock(FileChannel file, long position, long bytes, boolean isShared) throws IOException {
        try {
            return file.tryLock(position, bytes, isShared) != null;
        } catch (OverlappingFileLockException inThisProcess) {
            return false;
        }
    }

    /** Gives a file that never changes a second name; on another device that is a copy, which is whole and on disk once it has the name. */
    public static void linkOrCopy(Path file, Path name) throws IOException {
        try {
            Files.createLink(name, file);
        } catch (FileSystemException otherDevice) {
            Path copy = Files.copy(file, fresh(name), StandardCopyOption.REPLACE_EXISTING);
            sync(copy);
            Files.move(copy, name);
        }
    }
}
