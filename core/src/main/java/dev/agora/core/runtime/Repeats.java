package dev.agora.core.runtime;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits a log line that outsiders can trigger at will. The line is logged at once, then at intervals with a count.
 * Safe for all threads.
 */
public final class Repeats {
    private final long pauseNanos;
    private final AtomicLong times = new AtomicLong();
    private final AtomicLong quietUntil = new AtomicLong(System.nanoTime());

    /** One that is said once in {@code pause} at most. */
    public Repeats(Duration pause) {
        this.pauseNanos = pause.toNanos();
    }

    /** It happened once more. Returns how often since it was last said, this time included; 0 when it shall not be said now. */
    public long next() {
        times.incrementAndGet();
        long until = quietUntil.get();
        long now = System.nanoTime();
        return now - until >= 0 && quietUntil.compareAndSet(until, now + pauseNanos) ? times.getAndSet(0) : 0;
    }
}
