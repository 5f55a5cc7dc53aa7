package dev.agora.core.runtime;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a node's parts in reverse order of opening. A failure to close is logged, and the other parts are still
 * closed.
 */
public final class Closing implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Closing.class);

    private static final Duration SLOW = Duration.ofSeconds(1);

    private final Ticker ticker = Ticker.system();
    private final Deque<Part> parts = new ArrayDeque<>();

    /** Takes note of a part and returns it. */
    public synchronized <T extends AutoCloseable> T add(String name, T part) {
        parts.push(new Part(name, part));
        return part;
    }

    @Override
    public synchronized void close() {
        while (!parts.isEmpty()) {
            Part part = parts.pop();
            long begin = ticker.nanos();
            try {
                part.resource.close();
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            } catch (Exception failed) {
                log.warn("{} did not close cleanly", part.name, failed);
            }
            Duration took = Duration.ofNanos(ticker.nanos() - begin);
            if (took.compareTo(SLOW) > 0) {
                log.info("{} took {} ms to close", part.name, took.toMillis());
            }
        }
    }

    /** Interrupts the tasks of an executor and waits for their end. Warns, naming them as {@code work}, when the limit passes first. */
    public static void stop(String work, ExecutorService threads, Duration limit) {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(limit.toNanos(), TimeUnit.NANOSECONDS)) {
                log.warn("{} did not end within {} s", work, limit.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private record Part(String name, AutoCloseable resource) {}
}
