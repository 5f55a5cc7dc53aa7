package dev.agora.core.runtime;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A thread that asks for a place, and keeps it until it is told to leave. */
final class Occupant {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean hasPlace;

    /** Returns when the thread has its place, or waits for one. {@code inPlace} runs what it is given there. */
    Occupant(Consumer<Runnable> inPlace) {
        thread = Thread.ofVirtual()
                .start(() -> inPlace.accept(() -> {
                    hasPlace = true;
                    var _ = end.join();
                }));
        awaitRest();
    }

    /** Whether it has got its place, after all that has ended so far. */
    boolean hasPlace() {
        awaitRest();
        return hasPlace;
    }

    /** Returns when it has given its place back. */
    void leave() {
        end.complete(true);
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(1)).until(() -> !thread.isAlive());
    }

    private void awaitRest() {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(1)).until(() -> thread.getState() == Thread.State.WAITING);
    }
}
