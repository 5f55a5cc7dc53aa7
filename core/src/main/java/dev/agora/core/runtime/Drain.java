package dev.agora.core.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts work that a stop should wait for, and must not interrupt. Safe for all threads. */
public final class Drain {
    private static final Logger log = LoggerFactory.getLogger(Drain.class);

    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private int running; // Guarded by this, as is the next one.
    private boolean isStopping;

    /** Counts a piece of work until its {@link #end}; false, and it must not run, once the stop has begun. */
    public synchronized boolean tryBegin() {
        running += isStopping ? 0 : 1;
        return !isStopping;
    }

    /** To be called once for each piece that has begun. */
    public synchronized void end() {
        if (--running == 0 && isStopping) {
            drained.complete(null);
        }
    }

    /** Admits no more, and waits for what runs. Warns, naming it as {@code work}, when the limit passes first. */
    public void stop(String work, Duration limit) {
        synchronized (this) {
            isStopping = true;
            if (running == 0) {
                return;
            }
        }
        if (!Deadline.endsWithin(limit, drained)) {
            log.warn("{} did not end within {} s", work, limit.toSeconds());
        }
    }
}
