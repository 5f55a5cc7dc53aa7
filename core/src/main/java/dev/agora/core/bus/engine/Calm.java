package dev.agora.core.bus.engine;

import java.util.concurrent.TimeUnit;

/**
 * Decides whether the publishing thread sends a frame itself or leaves that to the bus lane's thread. It sends itself
 * while batches are small and frames are at least {@value #FRAME_MICROS} µs apart on average, with bursts of
 * {@value #BURST_MICROS} µs allowed. Under load the lane's thread sends, and batches grow while that thread wakes up.
 * Pure; confined to the bus lane. Source: the generic cell rate algorithm (ITU-T I.371).
 */
public final class Calm {
    /** The least average pause between frames that the publishing thread sends itself. */
    static final int FRAME_MICROS = 8;

    /** How far frames may be ahead of that. */
    static final int BURST_MICROS = 4000;

    private static final long FRAME_NANOS = TimeUnit.MICROSECONDS.toNanos(FRAME_MICROS);
    private static final long BURST_NANOS = TimeUnit.MICROSECONDS.toNanos(BURST_MICROS);
    private static final int SMALL_EVENTS = 16;
    /** The newest batch counts for an eighth. */
    private static final int SHIFT = 3;

    /** When the frames sent so far would all have been sent at that rate. */
    private long paidNanos;
    /** Events of the last batches, weighted, in eighths. */
    private int eighths = 1 << SHIFT;

    /** Whether the next frame may be sent at once; counts it when so. */
    public boolean allows(long nowNanos) {
        if (paidNanos - nowNanos < 0) {
            paidNanos = nowNanos;
        }
        if (eighths > SMALL_EVENTS << SHIFT || paidNanos - nowNanos > BURST_NANOS) {
            return false;
        }
        paidNanos += FRAME_NANOS;
        return true;
    }

    /** A batch of so many events was sent. */
    public void sent(int events) {
        eighths += events - (eighths >> SHIFT);
    }
}
