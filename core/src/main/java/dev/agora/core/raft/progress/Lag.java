package dev.agora.core.raft.progress;

import java.time.Duration;

/** Tells from looks at a replica whether it keeps up with what the cluster commits. Pure; confined to one lane. */
final class Lag {
    /** A replica that applies an entry so long after its commit is behind. Its reads have failed for seconds by then. */
    static final Duration LIMIT = Duration.ofSeconds(5);

    /** The commit index whose way to this replica is being timed. */
    private long awaited;

    private long sinceNanos;
    private boolean isBehind;

    /** Takes a look, and returns whether the replica is behind. It stays so until it has applied all, or has reached an awaited entry in time. */
    boolean isBehind(long committed, long applied, long nowNanos) {
        boolean isLate = awaited > 0 && nowNanos - sinceNanos >= LIMIT.toNanos();
        if (applied >= committed) {
            awaited = 0;
            isBehind = false;
        } else if (applied >= awaited) {
            awaited = committed;
            sinceNanos = nowNanos;
            isBehind = isLate;
        } else {
            isBehind |= isLate;
        }
        return isBehind;
    }
}
