package dev.agora.core.store.blob;

import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.blob.BlobCodec.Wanted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks other nodes for chunks of blobs, for {@link BlobFetcher}. Blocks; safe for all threads. */
final class ChunkCalls {
    private static final Logger log = LoggerFactory.getLogger(ChunkCalls.class);

    /** How soon a fetch that waits for room notices a reader. */
    private static final long LOOK_MILLIS = 100;

    private final NodeRpc rpc;
    private final BlobSettings settings;
    private final Ticker ticker;
    private final Lock lock = new ReentrantLock(true);
    private final Condition freed = lock.newCondition();

    /** Guarded by the lock. */
    private final FetchWindow window;

    ChunkCalls(NodeRpc rpc, BlobSettings settings, Ticker ticker) {
        this.rpc = rpc;
        this.settings = settings;
        this.ticker = ticker;
        this.window = new FetchWindow(ticker.nanos());
    }

    /** See {@link FetchWindow#nearestFirst}. */
    List<NodeId> nearestFirst(List<NodeId> holders) {
        lock.lock();
        try {
            return window.nearestFirst(holders, ticker.nanos());
        } finally {
            lock.unlock();
        }
    }

    /** The chunk, without octets when that node lacks the blob; empty when it did not answer in time. */
    Optional<ByteBuffer> read(NodeId holder, Wanted wanted) {
        // The first chunk shows whether the node answers at all. The others may take long on a narrow link.
        Duration timeout = wanted.offset() == 0 ? settings.callTimeout() : settings.silence();
        try {
            byte[] answer = rpc.call(holder, BlobServer.READ, BlobCodec.read(wanted), timeout)
                    .toCompletableFuture()
                    .get(2 * timeout.toNanos(), TimeUnit.NANOSECONDS);
            return Optional.of(BlobCodec.readReply(answer).orElse(ByteBuffer.allocate(0)));
        } catch (ExecutionException | TimeoutException failed) {
            log.debug("blob {}: no answer of node {} at offset {}", wanted.blob(), holder, wanted.offset(), failed);
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            throw stopped(interrupted);
        }
    }

    /** The same, once the window has room for it. */
    Optional<ByteBuffer> readInTurn(NodeId holder, Wanted wanted, BooleanSupplier isAwaited) {
        if (!take(holder, wanted.chunkOctets(), isAwaited)) {
            return Optional.empty();
        }
        long begun = ticker.nanos();
        Optional<ByteBuffer> answer = Optional.empty();
        try {
            answer = read(holder, wanted);
            return answer;
        } finally {
            free(holder, wanted.chunkOctets(), answer.isPresent(), ticker.nanos() - begun);
        }
    }

    /** Waits for room; false when the node has fallen silent meanwhile, so that not each fetch waits for it in turn. */
    private boolean take(NodeId holder, int octets, BooleanSupplier isAwaited) {
        lock.lock();
        try {
            boolean wasSilent = window.isSilent(holder);
            while (!window.tryTake(octets, isAwaited.getAsBoolean())) {
                var _ = freed.await(LOOK_MILLIS, TimeUnit.MILLISECONDS); // Each call under way has a deadline.
                if (!wasSilent && window.isSilent(holder)) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException interrupted) {
            throw stopped(interrupted);
        } finally {
            lock.unlock();
        }
    }

    private void free(NodeId holder, int octets, boolean isAnswered, long nanos) {
        lock.lock();
        try {
            if (isAnswered) {
                window.answered(holder, octets, nanos);
            } else {
                window.unanswered(holder, octets);
            }
            freed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private static UncheckedIOException stopped(InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return new UncheckedIOException(new IOException("the node stops", interrupted));
    }
}
