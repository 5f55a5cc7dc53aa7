package dev.agora.core.store.blob;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.LaneTimer;
import dev.agora.core.store.row.LargeBlob;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The tries of a {@link BlobFetcher} for one blob. Safe for all threads; its private state is guarded by itself. */
final class MissingBlob {
    static final int LONGEST_PAUSE_MILLIS = 30_000;

    /** An upload that is under way to this node usually comes first. */
    static final int FIRST_PAUSE_MILLIS = 500;

    /** Where other nodes send damaged copies, the pause grows further, to 17 minutes. */
    private static final int MOST_DOUBLINGS = 11;

    /** One try may fail because a node restarts. */
    private static final int FAILURES_TO_TELL = 3;

    final LargeBlob blob;

    /** From when on it counts as backlog. */
    final long overdueNanos;

    final CompletableFuture<Boolean> arrived = new CompletableFuture<>();
    final AtomicInteger readers = new AtomicInteger();
    /** Chunks that came, of all tries. */
    final AtomicLong copied = new AtomicLong();

    /** Nodes that have answered, and had no sound file. */
    final Set<NodeId> lackedBy = ConcurrentHashMap.newKeySet();

    /** Why the last try failed on this node itself; published to all threads. */
    volatile Optional<String> ownFailure = Optional.empty();

    /** Whether its try waits for a place; published to its readers. */
    volatile boolean isQueued;

    /** Whether a try has carried the whole blob in vain; published to all threads. */
    volatile boolean cameDamaged;

    private boolean isRunning;
    private int failures;
    private long coming;
    private @Nullable LaneTimer next;

    MissingBlob(LargeBlob blob, long overdueNanos) {
        this.blob = blob;
        this.overdueNanos = overdueNanos;
    }

    boolean isAwaited() {
        return readers.get() > 0;
    }

    /** Replaces the next try. Else each reader that failed would leave retries of its own behind, for ever. */
    synchronized void plan(Supplier<LaneTimer> timer) {
        if (next != null) {
            next.cancel();
        }
        next = timer.get();
    }

    synchronized boolean begin() {
        boolean mayBegin = !isRunning && !arrived.isDone();
        isRunning |= mayBegin;
        return mayBegin;
    }

    synchronized void end() {
        isRunning = false;
    }

    synchronized boolean noteComing(long octets) {
        boolean isMore = octets > coming;
        coming = octets;
        if (isMore) {
            copied.addAndGet(1);
        }
        return isMore;
    }

    synchronized boolean isUnobtainable() {
        return failures >= FAILURES_TO_TELL;
    }

    synchronized boolean isFirstFailure() {
        return failures == 0;
    }

    synchronized int nextPause() {
        failures++;
        int pause = FIRST_PAUSE_MILLIS << Math.min(failures, MOST_DOUBLINGS);
        return cameDamaged ? pause : Math.min(LONGEST_PAUSE_MILLIS, pause);
    }
}
