package dev.agora.core.store.write;

import java.time.Duration;

/** Tells whether entries follow each other so closely that the next one can be counted on. Pure; used by one batch at a time. */
final class DeliveryStream {
    /** The longest time from the end of one entry of a stream to the next one. */
    static final Duration GAP = Duration.ofMillis(10);

    /**
     * Close entries that make a stream; a pause takes as many back. A sender that waits for each message to show on a follower looks like a stream, and so is held up
     * less than once in a hundred messages.
     */
    static final int SHORTEST = 128;

    private long endedNanos;
    private int credit;

    /** Counts an entry that is submitted now; returns whether it belongs to a stream. */
    boolean goesOn(long nowNanos) {
        boolean isClose = nowNanos - endedNanos <= GAP.toNanos();
        credit = Math.clamp(isClose ? credit + 1 : credit - SHORTEST, 0, 2 * SHORTEST);
        return credit > SHORTEST;
    }

    /** The entry has its outcome. */
    void ended(long nowNanos) {
        endedNanos = nowNanos;
    }
}
