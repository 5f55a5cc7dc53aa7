package dev.agora.core.runtime;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Bounds a wait, or a whole exchange over blocking sockets. A socket's own timeout bounds one read: it does not end a write to a peer that reads nothing, nor an answer
 * that comes a byte at a time. Safe for all threads.
 */
public final class Deadline {
    private static final Ticker TICKER = Ticker.system();
    private static final SharedTimer TIMER = new SharedTimer();

    private Deadline() {}

    /** Writes to sockets and reads from them. */
    @FunctionalInterface
    public interface Exchange<T> {
        /** Returns what came of it. */
        T run() throws IOException;
    }

    /**
     * Runs the exchange on a virtual thread, and waits for it. After {@code limit} that thread is interrupted, which closes the socket that it waits for.
     *
     * @throws IOException of the exchange, or because it was broken off
     */
    public static <T> T within(Duration limit, Exchange<T> exchange) throws IOException {
        return within(limit, exchange, () -> {});
    }

    /** The same with a peer that may be hostile. A thread that always has something to read notices no interrupt, so {@code abort} must close its socket. */
    public static <T> T within(Duration limit, Exchange<T> exchange, Runnable abort) throws IOException {
        CompletableFuture<T> outcome = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().name("exchange").start(() -> {
            try {
                outcome.complete(exchange.run());
            } catch (IOException | RuntimeException | Error failed) {
                outcome.completeExceptionally(new CompletionException(failed)); // Else join wraps no cancellation.
            }
        });
        boolean isLate = !endsWithin(limit, thread);
        if (isLate) {
            try {
                abort.run(); // First: a thread that is interrupted while it is given a pooled connection loses that.
            } finally {
                thread.interrupt();
            }
        }
        try {
            return outcome.join(); // Also when the caller is interrupted: it must know how far the exchange came.
        } catch (CompletionException failed) {
            throw switch (failed.getCause()) {
                case Exception broken
                when isLate -> new IOException("broken off; it may take " + limit.toSeconds() + " s", broken);
                case IOException broken -> broken;
                case RuntimeException fault -> throw fault;
                case null, default -> throw new IllegalStateException(failed);
            };
        }
    }

    /** Waits for a thread; false when it has not ended in time, or the caller is interrupted. */
    public static boolean endsWithin(Duration limit, Thread thread) {
        try {
            return thread.join(limit);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Waits for a future to succeed or fail; false when it has done neither in time, or the caller is interrupted. */
    public static boolean endsWithin(Duration limit, CompletableFuture<?> future) {
        long begun = TICKER.nanos();
        try {
            if (!future.isDone() && Thread.currentThread().isVirtual() && limit.compareTo(SharedTimer.PERIOD) > 0) {
                CompletableFuture.anyOf(future, TIMER.expiry()).get();
            }
            future.get(limit.toNanos() - (TICKER.nanos() - begun), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException | TimeoutException unsuccessful) {
            return future.isDone(); // The future keeps its failure for the caller.
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Ends as {@code future} does, or with a {@link TimeoutException}. Each time that {@code limit} has passed it begins anew, if the work still {@code goesOn}. Does not block. */
    public static <T> CompletableFuture<T> renewed(
            Duration limit, CompletableFuture<T> future, BooleanSupplier goesOn) {
        return future.copy()
                .orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionallyCompose(failure -> failure instanceof TimeoutException && goesOn.getAsBoolean()
                        ? renewed(limit, future, goesOn)
                        : CompletableFuture.failedFuture(failure));
    }
}
