package dev.agora.core.bus.engine;

/**
 * The sequence that a peer claims to have published. Frames up to it may still be on their way, so
 * the bus waits before it fetches them. Confined to the bus lane.
 */
final class Claim {
    private final long patienceNanos;
    private long last;
    private long sinceNanos;

    /** The highest that it said, which may wait behind {@link #last}. */
    private long latest;

    private long latestNanos;

    /** @param patienceNanos how long after it was said a frame may still be on its way */
    Claim(long patienceNanos) {
        this.patienceNanos = patienceNanos;
    }

    /** The last sequence that it said to have published; 0 when it said none. */
    long last() {
        return last;
    }

    /** It says its last sequence; {@code highest} is known. One that is still awaited is not put off by the next. */
    void said(long sequence, long highest, long nowNanos) {
        if (sequence > latest) {
            latest = sequence;
            latestNanos = nowNanos;
        }
        advance(highest);
    }

    private void advance(long highest) {
        if (latest > highest && highest >= last) {
            last = latest;
            sinceNanos = latestNanos;
        }
    }

    /** Whether frames up to {@link #last} should have come by now. */
    boolean isRipe(long highest, long nowNanos) {
        advance(highest);
        return last > highest && nowNanos - sinceNanos >= patienceNanos;
    }
}
