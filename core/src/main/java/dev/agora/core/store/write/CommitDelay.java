package dev.agora.core.store.write;

import java.time.Duration;

/**
 * Decides whether a batch waits for more operations. The connections of a busy MTA bring their next message at once; without a delay they fall into groups that take turns,
 * and each group pays for an entry and waits for the other's. A client that is alone never waits. Pure; confined to the batcher's lane. Source: group commit, as by
 * PostgreSQL's {@code commit_delay}.
 */
final class CommitDelay {
    /** So many operations never wait. */
    static final int FULL_BATCH = 32;

    /** The longest delay, counted from the end of the batch before. */
    static final Duration LONGEST = Duration.ofMillis(10);

    /** With so many commands in one batch, each user gains more from a shared entry than the delay costs. */
    static final int CROWD = 4;

    private boolean isCrowded;
    private int expected;
    private long untilNanos;

    /**
     * A batch has ended while so many operations wait. The next one waits at most as long as this one took.
     *
     * @param deliveries of the batch, which are expected again
     * @param commands of the batch, without the steps of long changes; they are expected again only when they are a {@link #CROWD}
     */
    void ended(int deliveries, int commands, int waiting, long begunNanos, long nowNanos) {
        isCrowded = commands >= CROWD;
        expected = Math.min(deliveries + (isCrowded ? commands : 0) + waiting, FULL_BATCH);
        untilNanos = nowNanos + Math.min(nowNanos - begunNanos, LONGEST.toNanos());
    }

    /** Whether commands wait as deliveries do. */
    boolean isCrowded() {
        return isCrowded;
    }

    /** How much longer so many operations wait; 0 when they go now. */
    long leftNanos(int waiting, long nowNanos) {
        return waiting < expected ? Math.max(0, untilNanos - nowNanos) : 0;
    }
}
