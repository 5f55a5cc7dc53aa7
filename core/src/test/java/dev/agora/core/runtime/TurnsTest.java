package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.AccountId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Whether a client gets its turn while others have long tasks on all processors. */
class TurnsTest {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    private final AtomicBoolean isOver = new AtomicBoolean();

    @AfterEach
    void endLongTasks() {
        isOver.set(true);
    }

    /** Tried as a mail user: four searches, and nobody's NOOP was answered for 14 s. */
    @Test
    void letsOthersGoOnWhileLongTasksTakeAllProcessors() throws InterruptedException {
        repeat(4 * PROCESSORS, 9000, Turns::next);

        assertThatOthersGoOn();
    }

    /** Seen in the attack "heavy-rows": a delivery waited for 9.6 s. */
    @Test
    void letsOthersGoOnWhileSeveralAccountsTakeLongerThanTheirTurns() throws InterruptedException {
        for (int account = 0; account < 4 * PROCESSORS; account++) {
            repeat(1, 9100 + account, () -> {
                spin(Duration.ofMillis(20));
                Turns.next();
            });
        }

        assertThatOthersGoOn();
    }

    /** Seen in the attack "snippets": a delivery waited for 5.8 s. */
    @Test
    void letsOthersGoOnWhileOneAccountBothComputesAndTakesTurns() throws InterruptedException {
        repeat(PROCESSORS - 1, 9004, () -> Turns.runWhole(() -> spin(Duration.ofDays(1))));
        repeat(4 * PROCESSORS, 9004, Turns::next);

        assertThatOthersGoOn();
    }

    @Test
    void letsOthersGoOnWhileOneAccountComputesAndManyTakeTurns() throws InterruptedException {
        repeat(PROCESSORS - 1, 9007, () -> Turns.runWhole(() -> spin(Duration.ofDays(1))));
        for (int account = 0; account < 4 * PROCESSORS; account++) {
            repeat(1, 9200 + account, Turns::next);
        }

        assertThatOthersGoOn();
    }

    @Test
    void letsOthersGoOnBetweenTheComputationsOfTwoAccounts() throws InterruptedException {
        repeat(4 * PROCESSORS, 9005, () -> Turns.runWhole(() -> spin(Duration.ofMillis(5))));
        repeat(4 * PROCESSORS, 9006, () -> Turns.runWhole(() -> spin(Duration.ofMillis(5))));

        assertThatOthersGoOn();
    }

    @Test
    void theComputationsOfOneAccountLeaveAProcessorToAnother() throws Exception {
        int places = Math.max(1, PROCESSORS - 1);
        AtomicInteger begun = new AtomicInteger();
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        List<Thread> hogs = Stream.generate(() -> compute(9001, () -> begun.incrementAndGet() > 0 && end.join()))
                .limit(places + 3)
                .toList();
        try {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> begun.get() >= places
                            && hogs.stream().allMatch(hog -> hog.getState() == Thread.State.WAITING));

            assertThat(begun).hasValue(places);
            assertThat(compute(9002, () -> Turns.whole(() -> true)).join(Duration.ofSeconds(30)))
                    .isTrue();
        } finally {
            end.complete(true);
        }
        await().atMost(Duration.ofSeconds(30)).until(() -> begun.get() == hogs.size());
    }

    @Test
    void computesWhileOtherThreadsOfTheAccountWaitForTheirTurns() throws Exception {
        AtomicInteger steps = new AtomicInteger();
        repeat(8 * PROCESSORS, 9003, () -> {
            steps.incrementAndGet();
            spin(TurnQueue.TURN);
            Turns.next();
        });
        await().atMost(Duration.ofSeconds(30)).until(() -> steps.get() > 32 * PROCESSORS);

        assertThat(compute(9003, () -> true).join(Duration.ofSeconds(30))).isTrue();
    }

    /** Has so many threads of an account take a step again and again, until the test ends. */
    private void repeat(int threads, long account, Runnable step) {
        for (int thread = 0; thread < threads; thread++) {
            Thread.ofVirtual().start(() -> {
                Turns.takeFor(new AccountId(account));
                while (!isOver.get()) {
                    step.run();
                }
            });
        }
    }

    private void spin(Duration time) {
        Ticker ticker = Ticker.system();
        long begun = ticker.nanos();
        while (!isOver.get() && ticker.nanos() - begun < time.toNanos()) {
            Thread.onSpinWait();
        }
    }

    private static void assertThatOthersGoOn() throws InterruptedException {
        for (int command = 0; command < 200; command++) {
            assertThat(Thread.ofVirtual().start(() -> {}).join(Duration.ofSeconds(10)))
                    .isTrue();
        }
    }

    private static Thread compute(long account, Supplier<Boolean> computation) {
        return Thread.ofVirtual().start(() -> {
            Turns.takeFor(new AccountId(account));
            Turns.whole(computation);
        });
    }
}
