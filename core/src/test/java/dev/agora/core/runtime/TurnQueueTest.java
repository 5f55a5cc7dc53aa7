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

/** Who gets the only processor, and when. */
class TurnQueueTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final AtomicLong now = new AtomicLong();
    private final TurnQueue queue = new TurnQueue(1, now::get);
    private final List<String> begun = new CopyOnWriteArrayList<>();
    private final AtomicBoolean goesOn = new AtomicBoolean();
    private final AtomicBoolean isOver = new AtomicBoolean();

    @AfterEach
    void endTurns() {
        isOver.set(true);
    }

    @Test
    void beginsFirstTurnsInTheOrderOfComing() {
        hold("long", () -> {
            queue.leave();
            compute(isOver::get);
        });
        standInLine("second", queue::leave);
        standInLine("third", queue::leave);
        assertThat(begun).containsExactly("long");

        goesOn.set(true);

        awaitBegun("long", "second", "third");
    }

    @Test
    void prefersAnAccountThatHasHadNoTime() {
        hold("eve", () -> work("eve", 1, 2));
        standInLine("eve", () -> work("eve", 1, 2));
        standInLine("ann", () -> work("ann", 1, 2));

        goesOn.set(true);

        awaitBegun("eve", "ann", "eve");
    }

    @Test
    void sharesTimeRatherThanTurns() {
        hold("eve", () -> work("eve", 2, 7));
        standInLine("ann", () -> work("ann", 5, 2));

        goesOn.set(true);

        awaitBegun("eve", "ann", "ann", "ann", "ann", "eve", "ann");
    }

    @Test
    void givesNoCreditForTheTimeBeforeAnAccountCame() {
        begin("eve", () -> {
            now.addAndGet(Duration.ofMillis(90).toNanos());
            queue.await("eve");
            begun.add("eve");
            compute(goesOn::get);
            work("eve", 2, 3);
        });
        awaitBegun("eve", "eve");
        standInLine("ann", () -> work("ann", 3, 2));

        goesOn.set(true);

        awaitBegun("eve", "eve", "ann", "ann", "eve", "ann");
    }

    @Test
    void passesOverEachThreadThatWaitsForItsClient() {
        CompletableFuture<Boolean> client = new CompletableFuture<>();
        hold("slow", client::join);
        standInLine("slow too", client::join);
        standInLine("next", queue::leave);

        goesOn.set(true);

        awaitBegun("slow", "slow too", "next");
        client.complete(true);
    }

    @Test
    void passesOverAThreadThatSeemsToRunForEver() {
        hold("hanging", queue::leave);
        standInLine("next", queue::leave);

        now.set(TurnQueue.LONGEST_TURN.toNanos() + 1);

        awaitBegun("hanging", "next");
    }

    @Test
    void keepsAnInterruptForAfterTheWait() {
        CompletableFuture<Boolean> isInterrupted = new CompletableFuture<>();
        hold("long", queue::leave);
        Thread next = start("next", () -> isInterrupted.complete(Thread.interrupted()));
        next.interrupt();
        await().atMost(PATIENCE).until(() -> next.getState() == Thread.State.TIMED_WAITING && !next.isInterrupted());

        goesOn.set(true);

        assertThat(isInterrupted).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    /** Takes the processor, and keeps it until the test goes on. */
    private void hold(String account, Runnable then) {
        begin(account, () -> {
            compute(goesOn::get);
            then.run();
        });
    }

    private void begin(String account, Runnable turn) {
        var _ = start(account, turn);
        await().atMost(PATIENCE).until(() -> begun.contains(account));
    }

    private void standInLine(String account, Runnable turn) {
        Thread thread = start(account, turn);
        await().atMost(PATIENCE)
                .until(thread::getState, state -> state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING);
    }

    private Thread start(String account, Runnable turn) {
        return Thread.ofPlatform().daemon().start(() -> {
            queue.await(account);
            begun.add(account);
            turn.run();
        });
    }

    /** Uses so many turns, the first of which has begun. */
    private void work(String account, int turns, int millisEach) {
        for (int turn = 1; turn <= turns; turn++) {
            now.addAndGet(Duration.ofMillis(millisEach).toNanos());
            if (turn < turns) {
                queue.await(account);
                begun.add(account);
            }
        }
        queue.leave();
    }

    private void awaitBegun(String... accounts) {
        await().atMost(PATIENCE).untilAsserted(() -> assertThat(begun).containsExactly(accounts));
    }

    private void compute(BooleanSupplier isDone) {
        while (!isDone.getAsBoolean() && !isOver.get()) {
            Thread.onSpinWait();
        }
    }
}
