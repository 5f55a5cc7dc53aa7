package dev.agora.core.store.blob;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.raft.directory.OrphanedBlobs;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Ticker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of large blobs: {@code ab/cdef…} by digest, and {@code tmp} with what is not whole yet, emptied at the start. A file appears under
 * its digest only whole and fsynced. A file that was put or found here is pinned for a while, so that it outlives the delivery that relies on
 * it. Safe for all threads; the directory belongs to one process.
 */
public final class BlobFiles {
    /** The folder of the files, in a data directory and in a backup. */
    public static final String FOLDER = "blobs";

    private static final Logger log = LoggerFactory.getLogger(BlobFiles.class);
    private static final int BUFFER_BYTES = 128 * 1024;
    private static final int PREFIX = 2;
    private static final String DIGIT = "[0-9a-f]";
    private static final int MOST_VERDICTS = 10_000;

    private final Path root;
    private final Path temporary;
    private final Ticker ticker;
    private final long started;

    /** When a sweep first saw each temporary file as it is now; published to the next sweep. */
    private volatile Map<Version, Long> unchangedSince = Map.of();

    /** When files were last put or found; guarded by itself where a file is removed. */
    private final Pins pins;

    /** Blobs whose name may not be on the disk yet. */
    private final Set<BlobId> unsynced = ConcurrentHashMap.newKeySet();

    /** Folders whose name is on the disk. */
    private final Set<Path> syncedFolders = ConcurrentHashMap.newKeySet();

    /** Published to all threads. */
    private volatile BooleanSupplier isShort = () -> false;

    private final AtomicLong names = new AtomicLong();

    /** Each process begins at another folder, for it may end before its sweeps have gone round. */
    private final AtomicLong sweptFolders;

    /** Whether files were damaged when they were read last. */
    private final Cache<BlobId, Verdict> verdicts = Caches.builder()
            .maximumSize(MOST_VERDICTS)
            .expireAfterWrite(Duration.ofHours(1))
            .build();

    /** Only the garbage collector ends a mapping, and a process may have 65,530. So the readers of a file share one. */
    private final Cache<Mapped, ByteBuffer> mappings =
            Caches.builder().weakValues().build();

    /** The system's key tells a mended file from the one that it replaced. */
    private record Mapped(BlobId blob, Object fileKey) {}

    private record Verdict(FileTime modified, boolean isDamaged) {}

    private BlobFiles(Path root, Ticker ticker) {
        this.root = root;
        this.temporary = root.resolve("tmp");
        this.ticker = ticker;
        this.sweptFolders = new AtomicLong(TimeUnit.NANOSECONDS.toMillis(ticker.nanos()));
        this.started = ticker.nanos();
        this.pins = new Pins(ticker);
    }

    /** Opens the directory, creating it where absent, and removes what an earlier process left unfinished. */
    public static BlobFiles open(Path root, Ticker ticker) throws IOException {
        BlobFiles files = new BlobFiles(root, ticker);
        Files.createDirectories(files.temporary);
        for (Path left : DurableFiles.entries(files.temporary)) {
            Files.delete(left);
        }
        return files;
    }

    /** From now on, no blob comes in unasked while {@code isShort} says so: the rest of the disk is for the log and the store. */
    public void spareSpaceWhile(BooleanSupplier isShort) {
        this.isShort = isShort;
    }

    boolean isShortOfSpace() {
        return isShort.getAsBoolean();
    }

    /** Where a blob is, seen from a data directory or a backup: {@code blobs/ab/cdef…}. */
    public static Path relativePath(BlobId blob) {
        return below(Path.of(FOLDER), blob);
    }

    /** The blob whose {@link #relativePath} a path ends with. */
    public static BlobId blobAt(Path file) {
        return BlobId.of(
                HexFormat.of().parseHex(file.getName(file.getNameCount() - 2).toString() + file.getFileName()));
    }

    /** The folder of what is not whole yet. */
    Path temporary() {
        return temporary;
    }

    /** A new name in {@code tmp}, for a message that comes in. */
    Path newTemporary() {
        return temporary.resolve("spool-" + names.incrementAndGet());
    }

    /** The name in {@code tmp} of a blob that another node sends. */
    Path incoming(BlobId blob, NodeId from) {
        return temporary.resolve(blob + "-" + from.value());
    }

    /** Octets of a blob that other nodes have sent so far and that is not whole yet. */
    long incomingOctets(BlobId blob) throws IOException {
        long octets = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(temporary, blob + "-*")) {
            for (Path file : files) {
                octets += Files.size(file);
            }
        } catch (NoSuchFileException whole) {
            return 0;
        }
        return octets;
    }

    /** Removes what other nodes had begun to send of a blob, if it is here now. */
    void dropIncoming(BlobId blob) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(temporary, blob + "-*")) {
            for (Path file : files) {
                if (Files.exists(path(blob))) {
                    Files.deleteIfExists(file);
                }
            }
        } catch (IOException | DirectoryIteratorException failed) {
            log.debug("an unfinished copy of blob {} is left to the sweep", blob, failed);
        }
    }

    /** Where a blob is or will be. */
    Path path(BlobId blob) {
        return below(root, blob);
    }

    /** The folder of {@link #path}. */
    Path folder(BlobId blob) {
        return root.resolve(blob.toString().substring(0, PREFIX));
    }

    /** Tries whether {@link #temporary} or a {@link #folder} takes a file. The former is made again when it is gone, for it holds nothing that lasts. */
    void probe(Path folder) throws IOException {
        Files.createDirectories(temporary);
        DurableFiles.probe(Files.exists(folder) ? folder : root);
    }

    private static Path below(Path root, BlobId blob) {
        String name = blob.toString();
        return root.resolve(name.substring(0, PREFIX)).resolve(name.substring(PREFIX));
    }

    /** Whether the blob is here. A file of another length stays until a sound one replaces it: it may be the last, or an operator may be copying it. */
    boolean has(BlobId blob, long octets) {
        Path path = path(blob);
        try {
            return Files.size(path) == octets;
        } catch (NoSuchFileException absent) {
            return false;
        } catch (IOException failed) {
            throw new UncheckedIOException(
                    "blob file " + path + " cannot be read: check permissions and the disk", failed);
        }
    }

    /**
     * Whether the blob's file has another digest than its name; false when there is no file. Reads all of it, unless that was done within the hour.
     *
     * @throws UncheckedIOException when the process can open no file at all
     */
    boolean isDamaged(BlobId blob) {
        try {
            FileTime modified = Files.getLastModifiedTime(path(blob));
            Verdict verdict = verdicts.getIfPresent(blob);
            if (verdict == null || !verdict.modified.equals(modified)) {
                verdict = new Verdict(modified, !digest(path(blob)).equals(blob));
                verdicts.put(blob, verdict);
            }
            return verdict.isDamaged;
        } catch (NoSuchFileException absent) {
            return false;
        } catch (ClosedByInterruptException ended) {
            return true; // Not known to be sound, and no fault of the disk.
        } catch (IOException unreadable) {
            requireOpenings(unreadable);
            log.warn("blob file {} cannot be read, and is taken for damaged: {}", path(blob), unreadable.toString());
            return true;
        }
    }

    /** A process that can open nothing learns nothing about a file. */
    private void requireOpenings(IOException failure) {
        try {
            if (Causes.isShortage(failure)) {
                throw failure; // The next opening may succeed.
            }
            FileChannel.open(root).close();
        } catch (IOException refused) {
            throw new UncheckedIOException(
                    "no large message can be opened (" + Causes.words(refused)
                            + "): check the limit of open files and the disk",
                    refused);
        }
    }

    /** Has {@link #isDamaged} read the file again. */
    void forgetVerdict(BlobId blob) {
        verdicts.invalidate(blob);
    }

    /** Whether the blob is here and on the disk. Its file is not read. */
    boolean hasDurably(BlobId blob, long octets) {
        synchronized (pins) {
            return has(blob, octets) && !unsynced.contains(blob);
        }
    }

    /** Whether the blob is here, sound and on the disk; pins it when it is. */
    boolean pin(BlobId blob, long octets) {
        if (isDamaged(blob)) {
            return false;
        }
        synchronized (pins) {
            boolean isHere = hasDurably(blob, octets);
            if (isHere) {
                pins.add(blob);
            }
            return isHere;
        }
    }

    /** Moves a whole file under its digest, durably, and pins it. The caller has checked the digest. */
    void place(Path whole, BlobId blob) throws IOException {
        expect(blob);
        placeUnpinned(whole, blob);
    }

    /** Pins a blob that is about to come. */
    void expect(BlobId blob) {
        pins.add(blob);
    }

    /** As {@link #place} without the pin: a joining node fetches millions, and sweeps none meanwhile. */
    void placeUnpinned(Path whole, BlobId blob) throws IOException {
        try {
            DurableFiles.sync(whole);
        } catch (IOException failed) {
            Files.deleteIfExists(whole); // The next sync would succeed, and write nothing.
            throw failed;
        }
        Path target = path(blob);
        Path directory = folder(blob);
        if (!syncedFolders.contains(directory) || !Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            DurableFiles.sync(root);
            syncedFolders.add(directory);
        }
        synchronized (pins) {
            Files.move(whole, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            unsynced.add(blob);
        }
        verdicts.put(blob, new Verdict(Files.getLastModifiedTime(target), false));
        DurableFiles.sync(directory);
        unsynced.remove(blob);
    }

    /** The bytes of a blob, mapped and not loaded. @throws NoSuchFileException when it is not here */
    ByteBuffer map(BlobId blob, long octets) throws IOException {
        Mapped file = new Mapped(
                blob,
                Files.readAttributes(path(blob), BasicFileAttributes.class).fileKey());
        ByteBuffer bytes = mappings.getIfPresent(file);
        if (bytes == null) {
            try (FileChannel channel = read(blob)) {
                bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, octets);
            }
            mappings.put(file, bytes);
        }
        return bytes.duplicate();
    }

    /** Opens a blob for reading. @throws NoSuchFileException when it is not here */
    FileChannel read(BlobId blob) throws IOException {
        return FileChannel.open(path(blob), StandardOpenOption.READ);
    }

    /**
     * Removes blobs that are unnamed and not pinned within {@code retention}; returns how many. Nothing in that time after the start. One thread at a time.
     *
     * @param enough after so many files no further folder is begun; the next sweep goes on there
     */
    int sweep(Duration retention, int enough, Predicate<BlobId> isNamed) throws IOException {
        long oldest = ticker.nanos() - retention.toNanos();
        if (started > oldest) {
            return 0;
        }
        // These come first, for a folder may fail in each sweep.
        int removed = sweepTemporary(oldest);
        List<Path> folders = DurableFiles.entries(root, DIGIT.repeat(PREFIX));
        int seen = 0;
        for (int left = folders.size(); left > 0 && seen < enough; left--) {
            Path folder = folders.get(Math.floorMod(sweptFolders.getAndIncrement(), folders.size()));
            for (Path file : DurableFiles.entries(folder, DIGIT.repeat(2 * BlobId.BYTES - PREFIX))) {
                BlobId blob = blobAt(file);
                seen++;
                removed += !pins.hasSince(blob, oldest) && !isNamed.test(blob) && remove(blob, oldest) ? 1 : 0;
            }
        }
        return removed;
    }

    /** See {@link OrphanedBlobs#keep}. */
    void keepOrphans(Predicate<BlobId> isNamed) throws IOException {
        PathMatcher names = root.getFileSystem().getPathMatcher("glob:" + DIGIT.repeat(2 * BlobId.BYTES - PREFIX));
        OrphanedBlobs.keep(root, file -> names.matches(file.getFileName()) && !isNamed.test(blobAt(file)));
    }

    /** Removes a blob although it may be pinned. Whoever has its file open reads on. */
    void discard(BlobId blob) {
        var _ = remove(blob, Long.MAX_VALUE);
    }

    private boolean remove(BlobId blob, long oldest) {
        synchronized (pins) {
            if (pins.hasSince(blob, oldest)) {
                return false;
            }
            try {
                return Files.deleteIfExists(path(blob));
            } catch (IOException failed) {
                throw new UncheckedIOException(
                        "blob file " + path(blob) + " cannot be removed: check permissions", failed);
            }
        }
    }

    /** Removes uploads that ended without their last chunk. Their age is taken by the monotonic clock, for the other one may jump. */
    private int sweepTemporary(long oldestNanos) throws IOException {
        int removed = 0;
        Map<Version, Long> present = new HashMap<>();
        for (Path file : DurableFiles.entries(temporary)) {
            Version version = new Version(file, file.toFile().length());
            long since = unchangedSince.getOrDefault(version, ticker.nanos());
            if (since >= oldestNanos) {
                present.put(version, since);
            } else if (Files.deleteIfExists(file)) {
                removed++;
            }
        }
        unchangedSince = present;
        return removed;
    }

    private record Version(Path file, long bytes) {}

    /** The digest of a file. */
    public static BlobId digest(Path file) throws IOException {
        MessageDigest digest = Sha256.begin();
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            while (channel.read(buffer) >= 0) {
                digest.update(buffer.flip());
                buffer.clear();
            }
        }
        return BlobId.of(digest.digest());
    }
}
