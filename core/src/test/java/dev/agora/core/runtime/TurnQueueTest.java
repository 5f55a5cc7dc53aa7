package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When the next in line gets the only processor. */
class TurnQueueTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final AtomicLong now = new AtomicLong();
    private final TurnQueue queue = new TurnQueue(1, now::get);
    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @AfterEach
    void endTurns() {
        isOver.set(true);
    }

    @Test
    void beginsTurnsInTheOrderOfComingOnceTheRunningOneHasEnded() {
        AtomicBoolean isDone = new AtomicBoolean();
        begin("long", () -> {
            compute(isDone::get);
            queue.leave();
            compute(isOver::get);
        });
        standInLine("second");
        standInLine("third");
        assertThat(begun).containsExactly("long");

        isDone.set(true);

        awaitBegun("long", "second", "third");
    }

    @Test
    void passesOverAThreadThatWaitsForItsClient() {
        CompletableFuture<Boolean> client = new CompletableFuture<>();
        begin("waiting", client::join);

        var _ = start("next", queue::leave);

        awaitBegun("waiting", "next");
        client.complete(true);
    }

    @Test
    void passesOverAThreadThatSeemsToRunForEver() {
        begin("hanging", () -> compute(isOver::get));
        standInLine("next");

        now.set(TurnQueue.LONGEST_TURN.toNanos() + 1);

        awaitBegun("hanging", "next");
    }

    @Test
    void letsAnInterruptedThreadGoOn() {
        begin("long", () -> compute(isOver::get));

        start("interrupted", queue::leave).interrupt();

        awaitBegun("long", "interrupted");
    }

    private void begin(String name, Runnable turn) {
        var _ = start(name, turn);
        awaitBegun(name);
    }

    private void standInLine(String name) {
        Thread thread = start(name, queue::leave);
        await().atMost(PATIENCE)
                .until(thread::getState, state -> state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING);
    }

    private Thread start(String name, Runnable turn) {
        return Thread.ofPlatform().daemon().start(() -> {
            queue.enter();
            begun.add(name);
            turn.run();
        });
    }

    private void awaitBegun(String... names) {
        await().atMost(PATIENCE).until(() -> begun.equals(List.of(names)));
    }

    private void compute(BooleanSupplier isDone) {
        while (!isDone.getAsBoolean() && !isOver.get()) {
            Thread.onSpinWait();
        }
    }
}
