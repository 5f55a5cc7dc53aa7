package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.AccountId;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Whether a client gets its turn while others have long tasks on all processors. */
class TurnsTest {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final Set<Thread.State> WAITS = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);

    private final AtomicBoolean isOver = new AtomicBoolean();

    @AfterEach
    void endLongTasks() {
        isOver.set(true);
    }

    /** Tried as a mail user: four searches, and nobody's NOOP was answered for 14 s. */
    @Test
    void letsOthersGoOnWhileLongTasksTakeAllProcessors() throws InterruptedException {
        repeat(4 * PROCESSORS, 9000, () -> Turns.inner().next());

        assertThatOthersGoOn();
    }

    /** Seen in the attack "heavy-rows": a delivery waited for 9.6 s. */
    @Test
    void letsOthersGoOnWhileSeveralAccountsTakeLongerThanTheirTurns() throws InterruptedException {
        for (int account = 0; account < 4 * PROCESSORS; account++) {
            repeat(1, 9100 + account, () -> {
                spin(Duration.ofMillis(20));
                Turns.inner().next();
            });
        }

        assertThatOthersGoOn();
    }

    /** Seen in the attack "snippets": a delivery waited for 5.8 s. */
    @Test
    void letsOthersGoOnWhileOneAccountBothComputesAndTakesTurns() throws InterruptedException {
        repeat(PROCESSORS - 1, 9004, () -> Turns.runWhole(() -> spin(Duration.ofDays(1))));
        repeat(4 * PROCESSORS, 9004, () -> Turns.inner().next());

        assertThatOthersGoOn();
    }

    @Test
    void letsOthersGoOnWhileOneAccountComputesAndManyTakeTurns() throws InterruptedException {
        repeat(PROCESSORS - 1, 9007, () -> Turns.runWhole(() -> spin(Duration.ofDays(1))));
        for (int account = 0; account < 4 * PROCESSORS; account++) {
            repeat(1, 9200 + account, () -> Turns.inner().next());
        }

        assertThatOthersGoOn();
    }

    @Test
    void letsOthersGoOnBetweenTheComputationsOfTwoAccounts() throws InterruptedException {
        repeat(4 * PROCESSORS, 9005, () -> Turns.runWhole(() -> spin(Duration.ofMillis(5))));
        repeat(4 * PROCESSORS, 9006, () -> Turns.runWhole(() -> spin(Duration.ofMillis(5))));

        assertThatOthersGoOn();
    }

    /** Seen in a mailbox of a million: a search read 500 messages a second, for each of its two loops waited for the turn of the other. */
    @Test
    void aLoopDoesNotWaitForTheLoopAroundIt() throws InterruptedException {
        TurnQueue endlessTurns = new TurnQueue(1, () -> 0);

        Thread search = Thread.ofVirtual().start(() -> {
            Turns outer = new Turns(endlessTurns);
            for (int message = 0; message < 100; message++) {
                outer.end();
                new Turns(endlessTurns).end();
            }
        });

        assertThat(search.join(Duration.ofSeconds(30))).isTrue();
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

    /** Seen beside 64 clients that listed 200 messages each: a delivery waited for all of them, several times. */
    @Test
    void hasACommandOfAMillisecondWaitForATurn() throws Exception {
        TurnQueue taken = takenForEver();

        Thread command = Thread.ofVirtual().start(() -> {
            Turns turns = new Turns(taken);
            spin(Duration.ofMillis(1));
            turns.next();
        });

        await().atMost(Duration.ofSeconds(30)).until(() -> WAITS.contains(command.getState()));
    }

    @Test
    void computesWhileOtherThreadsOfTheAccountWaitForTheirTurns() throws Exception {
        TurnQueue endlessTurns = takenForEver();
        List<Thread> waiting = Stream.generate(() -> Thread.ofVirtual().start(() -> {
                    Turns.takeFor(new AccountId(9003));
                    new Turns(endlessTurns).end();
                }))
                .limit(PROCESSORS)
                .toList();
        await().atMost(Duration.ofSeconds(30))
                .until(() -> waiting.stream().allMatch(each -> WAITS.contains(each.getState())));

        assertThat(compute(9003, () -> true).join(Duration.ofSeconds(30))).isTrue();
    }

    /** A queue whose only processor is taken until the test ends. */
    private TurnQueue takenForEver() throws InterruptedException {
        TurnQueue queue = new TurnQueue(1, () -> 0);
        CountDownLatch isTaken = new CountDownLatch(1);
        Thread.ofPlatform().daemon().start(() -> {
            queue.await("holder");
            isTaken.countDown();
            spin(Duration.ofDays(1));
        });
        isTaken.await();
        return queue;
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
