package dev.agora.core.gossip;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/** Tells from the lateness of gossip's ticks that this process does not get to run. Ticked by the gossip lane; {@link #trouble} is for all threads. */
final class Pauses {
    /** A pause counts for this long after its end. */
    private static final Duration MEMORY = Duration.ofSeconds(5);

    /** The collector and a busy machine cause shorter ones. */
    private static final Duration SHORTEST = Duration.ofMillis(150);

    private static final Duration LIMIT = Duration.ofSeconds(1);

    private final long tickNanos;
    private final Deque<Pause> recent = new ArrayDeque<>();
    private OptionalLong dueNanos = OptionalLong.empty();
    private volatile long pausedNanos; // Published to whoever asks for the node's health.

    private record Pause(long nanos, long endNanos) {}

    Pauses(Duration tick) {
        this.tickNanos = tick.toNanos();
    }

    void tick(long nowNanos) {
        long late = nowNanos - dueNanos.orElse(nowNanos);
        dueNanos = OptionalLong.of(nowNanos + tickNanos);
        long paused = pausedNanos;
        if (late >= SHORTEST.toNanos()) {
            recent.add(new Pause(late, nowNanos));
            paused += late;
        }
        while (!recent.isEmpty() && nowNanos - recent.getFirst().endNanos > MEMORY.toNanos()) {
            paused -= recent.removeFirst().nanos;
        }
        pausedNanos = paused;
    }

    /** Expects the next tick after {@code wanted}. Returns that, or zero while pauses are remembered: a pause during a rest is seen only in part. */
    Duration rest(Duration wanted, long nowNanos) {
        if (!recent.isEmpty()) {
            return Duration.ZERO;
        }
        dueNanos = OptionalLong.of(nowNanos + wanted.toNanos());
        return wanted;
    }

    /** Cause and remedy, while the recent pauses add up to a second. */
    Optional<String> trouble() {
        long paused = pausedNanos;
        return paused < LIMIT.toNanos()
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "this process has just stood still for %.1f s in all: it was frozen, or lacks processors or memory;"
                                + " look at the load, the limits and the swap of its machine",
                        paused / 1e9));
    }
}
