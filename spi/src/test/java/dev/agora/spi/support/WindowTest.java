package dev.agora.spi.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Payloads under way: their bounds, their order and their ends. */
class WindowTest {
    private static final Payload PAYLOAD = Payload.copyOf(new byte[10]);

    private final Window window = new Window(2);
    private final List<Window.Place> sent = new ArrayList<>();

    private CompletableFuture<Void> publish() {
        return window.publish(PAYLOAD, sent::add).toCompletableFuture();
    }

    private static void assertRefused(CompletableFuture<Void> stage, Kind kind, String code) {
        assertThat(stage.exceptionNow()).isInstanceOfSatisfying(CoordinatorException.class, why -> {
            assertThat(why.kind()).isEqualTo(kind);
            assertThat(why.code()).isEqualTo(code);
        });
    }

    @Test
    void refusesWhatComesWithoutALinkAndWhatIsTooMuch() {
        assertRefused(publish(), Kind.TRANSIENT, "NOT_CONNECTED");
        window.open();
        assertThat(publish()).isNotDone();
        assertThat(publish()).isNotDone();
        assertRefused(publish(), Kind.TRANSIENT, "WINDOW_FULL");
        assertThat(sent).hasSize(2);

        sent.getLast().taken();

        assertThat(publish()).isNotDone();
    }

    @Test
    void completesTheOldestFirst() {
        window.open();
        CompletableFuture<Void> first = publish();
        CompletableFuture<Void> second = publish();

        window.answered(1, null);

        assertThat(first).isCompleted();
        assertThat(second).isNotDone();
        assertThat(window.size()).isEqualTo(1);
    }

    @Test
    void refusesAllThatIsUnderWayWhenItIsShut() {
        window.open();
        CompletableFuture<Void> waiting = publish();

        window.shut(CoordinatorException.passing("LOST", "gone"));

        assertRefused(waiting, Kind.TRANSIENT, "LOST");
        assertRefused(publish(), Kind.TRANSIENT, "LOST");
        window.open();
        assertThat(publish()).isNotDone();
    }

    @Test
    void refusesWhatCannotBeSentAndKeepsTheInterruptFlagFromTheClient() {
        window.open();
        Thread.currentThread().interrupt();
        List<Boolean> seen = new ArrayList<>();

        var refused = window.publish(PAYLOAD, _ -> {
            seen.add(Thread.currentThread().isInterrupted());
            throw new NoSuchMethodError("gone");
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(seen).containsExactly(false);
        assertRefused(refused.toCompletableFuture(), Kind.BUG, "PUBLISH_FAULT");
        assertThat(window.size()).isZero();
    }

    @Test
    void waitsUntilSomethingIsUnderWayOrItIsWoken() throws InterruptedException {
        window.open();
        assertThat(window.await(Duration.ofMillis(1))).isZero();
        window.wake();
        assertThat(window.await(Duration.ofMinutes(1))).isZero();
        var isDoneAtOnce = CompletableFuture.supplyAsync(() -> publish().isDone());
        assertThat(window.await(Duration.ofMinutes(1))).isEqualTo(1);
        assertThat(isDoneAtOnce.join()).isFalse();
    }

    /** A client may send and acknowledge under one lock of its own. */
    @Test
    void takesAnAnswerWhileASendWaitsForIt() {
        window.open();
        CompletableFuture<Void> first = publish();
        List<Boolean> answered = new ArrayList<>();

        var _ = window.publish(PAYLOAD, _ -> {
            Threads.awaitEnd(Thread.ofPlatform().start(sent.getFirst()::taken), Duration.ofSeconds(20));
            answered.add(first.isDone());
        });

        assertThat(answered).containsExactly(true);
    }

    /** The window words a fault between the send and the refusal, so the fault plays the link that counts and answers just then. */
    @Test
    void acknowledgesNoPayloadWhoseSendHasFailed() {
        Window raced = new Window(1);
        raced.open();
        RuntimeException fault = new IllegalStateException() {
            @Override
            public String getMessage() {
                raced.answered(raced.size(), null);
                return "not sent";
            }
        };

        var outcome = raced.publish(Payload.copyOf(new byte[1]), _ -> {
            throw fault;
        });

        assertThat(outcome.toCompletableFuture()).isCompletedExceptionally();
    }
}
