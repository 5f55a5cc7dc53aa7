package dev.agora.core.raft.progress;

import java.time.Duration;
import java.util.Collection;

/** Tells from looks at the log whether its disk has stalled, and whether the other voters would do better without this leader. Pure; confined to one lane. */
final class FlushProgress {
    /** A disk that flushes nothing for so long has stalled. A busy one takes some hundred milliseconds. */
    static final Duration LIMIT = Duration.ofSeconds(3);

    private final Standstill flushes = new Standstill();

    /** Takes a look at a log that has entries up to {@code last} and has flushed those up to {@code flushed}; returns whether it has stalled. */
    boolean hasStalled(long last, long flushed, long nowNanos) {
        return flushes.look(last, flushed, nowNanos).compareTo(LIMIT) >= 0;
    }

    /** Whether the voters that have flushed more than their leader are a majority by themselves. Where all disks are slow, another leader is no help. */
    static boolean followersAreAhead(long flushed, Collection<Long> flushedByVoters, int voters) {
        long ahead = flushedByVoters.stream().filter(index -> index > flushed).count();
        return 2 * ahead > voters;
    }
}
