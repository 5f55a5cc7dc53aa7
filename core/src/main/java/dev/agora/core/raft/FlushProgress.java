package dev.agora.core.raft;

import java.time.Duration;
import java.util.Arrays;

/** Tells from looks at the log whether its disk has stalled, and whether the other voters would do better without this leader. Pure; confined to one lane. */
final class FlushProgress {
    /** A disk that flushes nothing for so long has stalled. A busy one takes some hundred milliseconds. */
    static final Duration LIMIT = Duration.ofSeconds(3);

    /** The flush index at the last look, when entries waited behind it. */
    private long flushedBefore;

    private boolean isWaiting;
    private long sinceNanos;

    /** Takes a look at a log that has entries up to {@code last} and has flushed those up to {@code flushed}; returns whether it has stalled. */
    boolean hasStalled(long last, long flushed, long nowNanos) {
        if (!isWaiting || flushed != flushedBefore) {
            sinceNanos = nowNanos;
        }
        flushedBefore = flushed;
        isWaiting = last > flushed;
        return isWaiting && nowNanos - sinceNanos >= LIMIT.toNanos();
    }

    /** Whether the followers that have flushed more than their leader are a majority by themselves. Where all disks are slow, another leader is no help. */
    static boolean followersAreAhead(long flushed, long[] flushedByFollowers, int voters) {
        long ahead = Arrays.stream(flushedByFollowers)
                .filter(index -> index > flushed)
                .count();
        return 2 * ahead > voters;
    }
}
