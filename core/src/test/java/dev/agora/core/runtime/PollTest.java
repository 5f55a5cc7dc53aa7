package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A polled task rests for as long as it asks to, unless it is stirred. */
class PollTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration PERIOD = Duration.ofMillis(1);
    private static final Duration REST = Duration.ofHours(1);

    @AutoClose
    private final Lane lane = new Lane("poll-test");

    private final AtomicInteger runs = new AtomicInteger();

    @Test
    void repeatsUntilTheTaskRests() {
        start(run -> run < 3 ? Duration.ZERO : REST);

        assertRestsAfter(3);
    }

    @Test
    void runsAgainWhenItsRestIsOver() {
        start(run -> run < 3 ? PERIOD.multipliedBy(5) : REST);

        assertRestsAfter(3);
    }

    @Test
    void restsAgainOnlyAfterAPeriodWithoutAStir() {
        Poll poll = start(_ -> REST);
        assertRestsAfter(1);

        poll.stir();

        assertRestsAfter(3);
    }

    @Test
    void goesOnAfterATaskThatThrows() {
        start(run -> {
            if (run == 1) {
                throw new IllegalStateException("planted");
            }
            return REST;
        });

        assertRestsAfter(2);
    }

    @Test
    void seesWhatTheLastCallerWrote() {
        AtomicInteger written = new AtomicInteger();
        AtomicInteger seen = new AtomicInteger();
        Poll poll = new Poll(lane, Duration.ZERO, () -> {
            seen.set(written.get());
            return REST;
        });
        poll.start();

        for (int call = 0; call < 500_000; call++) {
            written.incrementAndGet();
            poll.stir();
        }

        await().atMost(LONG).untilAsserted(() -> assertThat(seen).hasValue(500_000));
    }

    /** Starts a task that is given the number of its run, from 1. */
    private Poll start(IntFunction<Duration> task) {
        Poll poll = new Poll(lane, PERIOD, () -> task.apply(runs.incrementAndGet()));
        poll.start();
        return poll;
    }

    /** A lane runs its timers in order, so a later one shows that no run is due. */
    private void assertRestsAfter(int expected) {
        await().atMost(LONG).until(() -> runs.get() >= expected);
        CompletableFuture<Integer> later = new CompletableFuture<>();
        var _ = lane.after(PERIOD.multipliedBy(20), () -> later.complete(runs.get()));
        assertThat(later.orTimeout(LONG.toSeconds(), TimeUnit.SECONDS).join()).isEqualTo(expected);
    }
}
