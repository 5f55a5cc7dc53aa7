package dev.agora.core.bus.engine;

/** An outcome of one step of an {@link OriginTracker}. */
sealed interface TrackerEffect {
    /** Pass the frame's events to the listeners. */
    record Deliver(Frame frame) implements TrackerEffect {}

    /** Count a frame that was already received. */
    record Duplicate(long sequence) implements TrackerEffect {}

    /** Frames {@code from} to {@code to}, inclusive, are missing. As an effect it names newly missing frames, to be counted. */
    record Gap(long from, long to) implements TrackerEffect {
        long frames() {
            return to - from + 1;
        }
    }

    /** Count frames that were missing and came. */
    record Repaired(long frames) implements TrackerEffect {}

    /** Events may be lost for good, so listeners must read their state again. */
    record Resync(String reason) implements TrackerEffect {}
}
