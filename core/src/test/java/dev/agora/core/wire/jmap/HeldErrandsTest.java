package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is held, for how long, and that it runs once. */
final class HeldErrandsTest {
    private final AtomicLong now = new AtomicLong();
    private final HeldErrands held = new HeldErrands(new Sources(WallClock.system(), now::get, RandomSource.seeded(7)));
    private final AtomicInteger runs = new AtomicInteger();
    private Errand errand;

    @BeforeEach
    void write() throws Exception {
        errand = Errand.of(
                new User(new AccountId(1), "anna@example.org", "first"),
                Optional.of("key"),
                Json.read("{\"using\":[],\"methodCalls\":[]}".getBytes(StandardCharsets.UTF_8)));
    }

    private Answer run(Errand one) {
        return new Answer(
                200,
                Json.object()
                        .put("run", runs.incrementAndGet())
                        .put("user", one.user().name()));
    }

    private void pass(Duration time) {
        now.addAndGet(time.toNanos() + 1);
    }

    @Test
    void runsOnceHoweverOftenAndBrieflyItsAnswerIsFetched() throws InterruptedException {
        String token = held.keep(errand, 100).orElseThrow();
        CountDownLatch isRunning = new CountDownLatch(1);
        CountDownLatch mayEnd = new CountDownLatch(1);
        CompletableFuture<Answer> first = CompletableFuture.supplyAsync(() -> held.answer(token, one -> {
                    isRunning.countDown();
                    awaits(mayEnd);
                    return run(one);
                })
                .orElseThrow());
        isRunning.await();
        CompletableFuture<Answer> second = CompletableFuture.supplyAsync(
                () -> held.answer(token, this::run).orElseThrow());
        pass(HeldErrands.PATIENCE.multipliedBy(10)); // However long it runs, it is not forgotten.
        mayEnd.countDown();

        assertThat(first.join().json().path("run").asInt()).isEqualTo(1);
        assertThat(second.join()).isEqualTo(first.join());
        assertThat(held.answer(token, this::run)).contains(first.join());
        pass(HeldErrands.REPEATS);
        assertThat(held.answer(token, this::run)).isEmpty();
        assertThat(runs).hasValue(1);
    }

    private static void awaits(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException stopped) {
            throw new IllegalStateException(stopped);
        }
    }

    @Test
    void forgetsWhatNobodyFetchesAndTakesNoMoreThanItCanHold() {
        String token = held.keep(errand, 20 << 20).orElseThrow();

        assertThat(held.keep(errand, 20 << 20)).isEmpty();
        assertThat(held.find(token)).contains(errand);
        pass(HeldErrands.PATIENCE);
        assertThat(held.find(token)).isEmpty();
        assertThat(held.keep(errand, 20 << 20)).isPresent();
        assertThat(runs).hasValue(0);
    }

    @Test
    void keepsNoAnswerForWhichThereIsNoRoom() {
        String token = held.keep(errand, 31 << 20).orElseThrow();
        Answer large = new Answer(200, Json.object().put("text", "x".repeat(1 << 20)));

        assertThat(held.answer(token, _ -> large)).contains(large);
        assertThat(held.find(token)).isEmpty();
    }

    @Test
    void nodesReadWhatTheyWroteEachOther() throws RequestError {
        Errand passed = Errand.read(errand.write());
        Answer answer = run(passed);

        assertThat(passed).isEqualTo(errand);
        assertThat(Answer.read(answer.write())).isEqualTo(answer);
    }

    @Test
    void givesAnAnswerThreeTimesAtMost() {
        String token = held.keep(errand, 100).orElseThrow();

        assertThat(Stream.generate(() -> held.answer(token, this::run).isPresent())
                        .limit(4))
                .containsExactly(true, true, true, false);
    }
}
