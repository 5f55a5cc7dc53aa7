package dev.agora.core.bus.engine;

/**
 * The sequence that a peer claims to have published. Frames up to it may still be on their way, so the bus waits before
 * it fetches them. Confined to the bus lane.
 */
final class Claim {
    private final long patienceNanos;
    private long last;
    private long sinceNanos;

    /** The highest claim; it replaces {@link #last} once the frames up to that one have come. */
    private long latest;

    private long latestNanos;
    /** The highest sequence that the coordinator brought, and when. */
    private long brought;

    private long broughtNanos;

    /** @param patienceNanos how long a claimed frame may still be on its way */
    Claim(long patienceNanos) {
        this.patienceNanos = patienceNanos;
    }

    /** The claimed sequence that the bus waits for; 0 when the peer has claimed none. */
    long last() {
        return last;
    }

    /** Notes a claim, given the highest sequence known so far. A new claim does not extend the wait for an earlier one. */
    void said(long sequence, long highest, long nowNanos) {
        if (sequence > latest) {
            latest = sequence;
            latestNanos = nowNanos;
        }
        advance(highest);
    }

    /** The coordinator brought a frame. */
    void brought(long sequence, long nowNanos) {
        if (sequence > brought) {
            brought = sequence;
            broughtNanos = nowNanos;
        }
    }

    /** Whether the coordinator has come further after that time; a replayed frame does not count. */
    boolean isFedSince(long nanos) {
        return brought > 0 && broughtNanos - nanos > 0;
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
