package dev.agora.core.bus.engine;

import java.util.OptionalLong;

/** Counts one peer's repairs, Resyncs, duplicates and refusals, and notes the times of its last frame and its last loss. Confined to the bus lane. */
final class RowCounts {
    private OptionalLong lastFrameNanos = OptionalLong.empty();
    private OptionalLong lastLossNanos = OptionalLong.empty();

    private long repaired;
    private long resyncs;
    private long duplicates;
    private long refused;

    void frame(long nowNanos) {
        lastFrameNanos = OptionalLong.of(nowNanos);
    }

    void loss(long nowNanos) {
        lastLossNanos = OptionalLong.of(nowNanos);
    }

    void repaired(long more) {
        repaired += more;
    }

    void resync() {
        resyncs++;
    }

    void duplicate() {
        duplicates++;
    }

    void refused() {
        refused++;
    }

    /** When its last frame came. */
    OptionalLong lastFrameNanos() {
        return lastFrameNanos;
    }

    /** When a fetch last brought a frame before the coordinator did. */
    OptionalLong lastLossNanos() {
        return lastLossNanos;
    }

    PeerView.PeerCounts view() {
        return new PeerView.PeerCounts(repaired, resyncs, duplicates, refused);
    }
}
