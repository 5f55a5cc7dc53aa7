package dev.agora.core.raft.replication;

import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;

/** What the leader knows of the entry that it will append next. That entry tells followers what is committed, which spares a message. Safe for all threads. */
public final class NextEntry {
    private final Ticker ticker;
    private volatile boolean isWaiting; // Set by the submitter, read by the appenders; so is the next.
    private volatile long likelyUntilNanos;

    /** No entry is expected at first. */
    public NextEntry(Ticker ticker) {
        this.ticker = ticker;
        this.likelyUntilNanos = ticker.nanos();
    }

    /** {@link ReplicatedLog#expectMore}. */
    public void waits(boolean now) {
        isWaiting = now;
    }

    /** {@link ReplicatedLog#expectMoreWithin}. */
    public void isLikelyWithin(Duration time) {
        likelyUntilNanos = ticker.nanos() + time.toNanos();
    }

    /** Whether it only waits for the entry before it. */
    boolean isWaiting() {
        return isWaiting;
    }

    /** For how long it is worth waiting for, rounded up; 0 when none is likely. */
    long patienceMillis() {
        return Math.max(0, Math.ceilDiv(likelyUntilNanos - ticker.nanos(), 1_000_000));
    }
}
