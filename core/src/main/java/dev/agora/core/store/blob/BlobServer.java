package dev.agora.core.store.blob;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.store.blob.BlobCodec.Chunk;
import dev.agora.core.store.blob.BlobCodec.Wanted;
import dev.agora.core.store.blob.BlobCodec.WriteState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives blobs from other nodes and serves blobs to them, in chunks. Holds nothing between calls but files, so a
 * chunk may be repeated; the whole is checked against its digest before it is stored. A check that takes longer than
 * half of the caller's patience is answered with CHECKING meanwhile. Safe for all threads.
 */
final class BlobServer {
    static final String WRITE = "blob-write";
    static final String READ = "blob-read";

    /** So many chunks, and as many checks, may use the disk at once. While it hangs, each holds one of the 256 carriers that all virtual threads share. */
    static final int MOST_ON_DISK = 64;

    private static final Logger log = LoggerFactory.getLogger(BlobServer.class);

    private final BlobFiles files;
    private final Duration patience;
    private final Executor checkers;
    private final Consumer<BlobId> onFailedWrite;
    private final AtomicInteger writes = new AtomicInteger();
    private final Map<Path, CompletableFuture<Boolean>> checks = new ConcurrentHashMap<>();

    /** @param onFailedWrite told of a blob that the disk did not take; must not block */
    BlobServer(BlobFiles files, Duration callTimeout, Executor checkers, Consumer<BlobId> onFailedWrite) {
        this.onFailedWrite = onFailedWrite;
        this.files = files;
        this.checkers = checkers;
        this.patience = callTimeout.dividedBy(2);
    }

    void serve(NodeRpc rpc) {
        rpc.serve(WRITE, (caller, request) -> BlobCodec.writeReply(write(caller, BlobCodec.write(request))));
        rpc.serve(READ, (caller, request) -> BlobCodec.readReply(read(BlobCodec.read(request))));
    }

    WriteState write(NodeId caller, Chunk chunk) {
        try {
            requireRoom(writes.getAndIncrement());
            return take(caller, chunk);
        } finally {
            writes.decrementAndGet();
        }
    }

    private static void requireRoom(int waiting) {
        if (waiting >= MOST_ON_DISK) {
            throw new IllegalStateException(
                    waiting + " blobs wait for the disk already; look at the device under data.path");
        }
    }

    private WriteState take(NodeId caller, Chunk chunk) {
        Path incoming = files.incoming(chunk.blob(), caller);
        CompletableFuture<Boolean> running =
                checks.get(incoming); // Asked first: it may store the blob and end meanwhile.
        if (files.pin(chunk.blob(), chunk.octets())) {
            return WriteState.STORED;
        }
        if (running == null) {
            if (files.isShortOfSpace()) {
                throw new IllegalStateException(
                        "the disk is short of space; blob " + chunk.blob() + " is fetched later");
            }
            requireRoom(checks.size());
            append(incoming, chunk);
        }
        if (!chunk.isLast()) {
            return WriteState.MORE;
        }
        return outcome(running != null ? running : check(incoming, chunk.blob()), chunk.blob());
    }

    Optional<ByteBuffer> read(Wanted wanted) {
        if (!files.has(wanted.blob(), wanted.octets())) {
            return Optional.empty();
        }
        ByteBuffer data = ByteBuffer.allocate(wanted.chunkOctets());
        try (FileChannel channel = files.read(wanted.blob())) {
            readFully(channel, data, wanted.offset());
        } catch (NoSuchFileException removed) {
            return Optional.empty();
        } catch (IOException failed) {
            throw new UncheckedIOException("blob " + wanted.blob() + " cannot be read", failed);
        }
        return Optional.of(data.flip());
    }

    /** Reads as many bytes as {@code data} has room for. @throws IOException when the file ends before */
    static void readFully(FileChannel channel, ByteBuffer data, long offset) throws IOException {
        long at = offset;
        while (data.hasRemaining()) {
            int count = channel.read(data, at);
            if (count < 0) {
                throw new IOException(
                        "the file ends at " + at + ", " + data.remaining() + " octets before the chunk's end");
            }
            at += count;
        }
    }

    private void append(Path incoming, Chunk chunk) {
        try (FileChannel channel = FileChannel.open(incoming, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            ByteBuffer data = chunk.data().duplicate();
            long at = chunk.offset();
            while (data.hasRemaining()) {
                at += channel.write(data, at);
            }
        } catch (IOException failed) {
            onFailedWrite.accept(chunk.blob());
            throw new UncheckedIOException(
                    "blob " + chunk.blob() + " cannot be written: " + failed + "; check free space and permissions",
                    failed);
        }
    }

    /** A check is forgotten when it ends, for its caller may never ask again. */
    private CompletableFuture<Boolean> check(Path incoming, BlobId blob) {
        return checks.computeIfAbsent(incoming, path -> {
            CompletableFuture<Boolean> running = new CompletableFuture<>();
            CompletableFuture<Boolean> forgotten = running.whenComplete((_, _) -> checks.remove(path));
            checkers.execute(() -> {
                try {
                    running.complete(store(path, blob));
                } catch (IOException | RuntimeException failed) {
                    onFailedWrite.accept(blob);
                    running.completeExceptionally(failed);
                }
            });
            return forgotten;
        });
    }

    private WriteState outcome(CompletableFuture<Boolean> check, BlobId blob) {
        if (!Deadline.endsWithin(patience, check)) {
            return WriteState.CHECKING;
        }
        if (check.isCompletedExceptionally()) {
            throw new IllegalStateException(
                    "blob " + blob + " cannot be stored: " + check.exceptionNow(), check.exceptionNow());
        }
        return check.resultNow() ? WriteState.STORED : WriteState.DAMAGED;
    }

    private boolean store(Path whole, BlobId blob) throws IOException {
        if (!BlobFiles.digest(whole).equals(blob)) {
            log.warn("blob {} came damaged, it is sent again", blob);
            Files.deleteIfExists(whole);
            return false;
        }
        files.place(whole, blob);
        return true;
    }
}
