package dev.agora.core.store.write;

import java.time.Duration;

/**
 * Decides whether followers can learn of a commit with the next entry: when entries follow each other closely, and no client of a follower waits for this one.
 * Pure; used by one batch at a time, but for {@link #forwarded}. See ADR 51 and ADR 129.
 */
final class EntryStream {
    /** The longest time from the end of one entry of a stream to the next one. */
    static final Duration GAP = Duration.ofMillis(10);

    /**
     * Close entries that make a stream; a pause takes as many back. A sender that waits for each message to show on a follower looks like a stream, and so is held up
     * less than once in a hundred messages.
     */
    static final int SHORTEST = 128;

    /** For so long after another node has forwarded a write, an entry may hold a command whose client waits there until that node shows it. */
    static final Duration FORWARDED = Duration.ofSeconds(1);

    /** Set by the threads of node RPC. */
    private volatile long forwardedNanos;

    private long endedNanos;
    private int credit;

    EntryStream(long nowNanos) {
        forwardedNanos = nowNanos;
    }

    /** Another node has forwarded writes; to be called before they are submitted. */
    void forwarded(long nowNanos) {
        forwardedNanos = nowNanos;
    }

    /** Counts an entry that is submitted now, with so many commands beside its deliveries; returns whether the next one can tell of its commit. */
    boolean goesOn(long nowNanos, long commands) {
        boolean isClose = nowNanos - endedNanos <= GAP.toNanos();
        credit = Math.clamp(isClose ? credit + 1 : credit - SHORTEST, 0, 2 * SHORTEST);
        return credit > SHORTEST && (commands == 0 || isLocalCrowd(nowNanos, commands));
    }

    /** Commands that come one by one are told at once: after the last of them, their user's other connections may read on a follower. */
    private boolean isLocalCrowd(long nowNanos, long commands) {
        return commands >= CommitDelay.CROWD && nowNanos - forwardedNanos > FORWARDED.toNanos();
    }

    /** The entry has its outcome. */
    void ended(long nowNanos) {
        endedNanos = nowNanos;
    }
}
