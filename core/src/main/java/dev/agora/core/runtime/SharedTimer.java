package dev.agora.core.runtime;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * One timer for all short waits of virtual threads. A timer of its own wakes the JDK's timer thread when a wait begins and when it ends, and most waits end within
 * milliseconds. Runs only when {@link Deadline} asks; safe for all threads. See ADR 129.
 */
final class SharedTimer {
    /** The longest time until it expires. */
    static final Duration PERIOD = Duration.ofMillis(50);

    /** Published only once its thread runs, so that it does expire. Threads that find it expired at the same time each start one, which does no harm. */
    private volatile CompletableFuture<Boolean> expiry = CompletableFuture.completedFuture(true);

    /** Completes when the timer next expires. */
    CompletableFuture<Boolean> expiry() {
        CompletableFuture<Boolean> present = expiry;
        if (!present.isDone()) {
            return present;
        }
        CompletableFuture<Boolean> next = new CompletableFuture<>();
        Thread.ofVirtual().name("shared-timer").start(() -> {
            LockSupport.parkNanos(PERIOD.toNanos());
            next.complete(true);
        });
        expiry = next;
        return next;
    }
}
