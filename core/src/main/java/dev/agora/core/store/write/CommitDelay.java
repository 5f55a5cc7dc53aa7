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

    private int expected;
    private long untilNanos;

    /**
     * A batch has ended while so many operations wait. The next one waits at most as long as this one took.
     *
     * @param deliveries of the batch; only they are expected again, so that no mail waits for the next step of a long change
     */
    void ended(int deliveries, int waiting, long begunNanos, long nowNanos) {
        expected = Math.min(deliveries + waiting, FULL_BATCH);
        untilNanos = nowNanos + Math.min(nowNanos - begunNanos, LONGEST.toNanos());
    }

    /** How much longer so many operations wait; 0 when they go now. */
    long leftNanos(int waiting, long nowNanos) {
        return waiting < expected ? Math.max(0, untilNanos - nowNanos) : 0;
    }
}
