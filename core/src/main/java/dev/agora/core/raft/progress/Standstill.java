package dev.agora.core.raft.progress;

import java.time.Duration;

/** Measures for how long an index of the log has not moved although entries wait behind it. Pure; confined to one lane. */
final class Standstill {
    private long reachedBefore;
    private boolean isWaiting;
    private long sinceNanos;

    /** Takes a look at an index that has {@code reached} so far and should get to {@code wanted}; zero when nothing waits. */
    Duration look(long wanted, long reached, long nowNanos) {
        if (!isWaiting || reached != reachedBefore) {
            sinceNanos = nowNanos;
        }
        reachedBefore = reached;
        isWaiting = wanted > reached;
        return isWaiting ? Duration.ofNanos(nowNanos - sinceNanos) : Duration.ZERO;
    }
}
