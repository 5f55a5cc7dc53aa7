package dev.agora.core.gossip.engine;

import dev.agora.core.model.MemberState;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A peer's fact and what runs for it. Confined to the gossip lane. */
final class Peer {
    private final boolean isFrontEnd;
    private PeerFact fact;
    private @Nullable Suspicion suspicion;
    private long diedNanos;
    private long nextDeadProbeNanos;
    private long deadPauseNanos;
    private OptionalLong backNanos = OptionalLong.empty();

    Peer(PeerFact fact, boolean isFrontEnd) {
        this.fact = fact;
        this.isFrontEnd = isFrontEnd;
    }

    PeerFact fact() {
        return fact;
    }

    boolean isFrontEnd() {
        return isFrontEnd;
    }

    /** Whether it is a front end that is not live. Such a peer is only shown for a while: it is neither probed nor part of push-pull. */
    boolean isDeparted() {
        return isFrontEnd && !fact.status().isLive();
    }

    /** What it adds to the hash of the view. */
    long hash() {
        return isDeparted() ? 0 : fact.hash();
    }

    /** For how long it has been down, stopped or left; has no meaning while it is live. */
    long deadForNanos(long nowNanos) {
        return nowNanos - diedNanos;
    }

    /** Null unless it is suspected. */
    @Nullable
    Suspicion suspicion() {
        return suspicion;
    }

    /** Takes the fact; a suspicion ends unless the peer is still suspected. */
    void update(PeerFact changed) {
        fact = changed;
        if (changed.status() != MemberState.SUSPECT) {
            suspicion = null;
        }
    }

    void suspected(PeerFact changed, Suspicion begun) {
        fact = changed;
        suspicion = begun;
    }

    /** It was down, and lives again. */
    void cameBack(long nowNanos) {
        backNanos = OptionalLong.of(nowNanos);
    }

    boolean cameBackAfter(long nanos) {
        return backNanos.isPresent() && backNanos.getAsLong() - nanos > 0;
    }

    /** Begins to probe it at a falling rate. */
    void died(long pauseNanos, long nowNanos) {
        diedNanos = nowNanos;
        deadPauseNanos = pauseNanos;
        nextDeadProbeNanos = nowNanos + pauseNanos;
    }

    /** Whether a probe of the dead is due; the next one is twice as far away. */
    boolean deadProbeIsDue(long limitNanos, long nowNanos) {
        if (nextDeadProbeNanos - nowNanos > 0) {
            return false;
        }
        deadPauseNanos = Math.min(limitNanos, Math.max(1, deadPauseNanos) * 2);
        nextDeadProbeNanos = nowNanos + deadPauseNanos;
        return true;
    }

    void hastenDeadProbe(long pauseNanos, long nowNanos) {
        deadPauseNanos = pauseNanos;
        nextDeadProbeNanos = nowNanos;
    }
}
