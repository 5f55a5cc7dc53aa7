package dev.agora.core.bus.engine;

/**
 * Decides how many frames a fetch asks for, by how long the last answer took. A repair begins with
 * {@value #FIRST_FRAMES} frames. Each further fetch asks for as many as the link carries in three eighths of a heartbeat. Confined to
 * the bus lane.
 */
final class FetchPace {
    private static final int FIRST_FRAMES = 64;
    private static final int MOST_GROWTH = 4;

    private final long heartbeatNanos;
    private long frames = FIRST_FRAMES;
    private long tookNanos;

    FetchPace(long heartbeatNanos) {
        this.heartbeatNanos = heartbeatNanos;
    }

    /** How many frames the next fetch asks for at most. */
    long frames() {
        return frames;
    }

    /** How long an answer is waited for before the next node is asked too: twice as long as the last one took, 0.5 to 1.5 heartbeats. */
    long patienceNanos() {
        return Math.clamp(2 * tookNanos, heartbeatNanos / 2, heartbeatNanos * 3 / 2);
    }

    /** Whether the last answer took so long that the link may have no room for a second copy of each frame. */
    boolean isSlow() {
        return tookNanos > heartbeatNanos / 8;
    }

    /** An answer brought {@code count} frames, {@code afterNanos} after the question. */
    void answered(int count, long afterNanos) {
        tookNanos = afterNanos;
        long carried = count * (heartbeatNanos * 3 / 8) / Math.max(1, afterNanos);
        frames = Math.max(FIRST_FRAMES, Math.min(carried, (long) MOST_GROWTH * count));
    }

    /** The repair has ended or an answer is overdue, so the link may be another one at the next fetch. */
    void beginAgain() {
        frames = FIRST_FRAMES;
    }
}
