package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.security.HashingGate.Standing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Who waits how long for a password to be hashed while others guess. */
class HashingGateTest {
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final HashingGate gate = new HashingGate(2);
    /** One for each computation that may end. */
    private final Semaphore ends = new Semaphore(0);
    /** What was begun. */
    private final List<String> order = new CopyOnWriteArrayList<>();

    @Test
    void takesMoreThreadsWithMoreProcessorsAndHeap() {
        assertThat(HashingGate.threads(1, 128L << 20)).isEqualTo(2);
        assertThat(HashingGate.threads(64, 512L << 20)).isEqualTo(4);
        assertThat(HashingGate.threads(16, 8L << 30)).isEqualTo(8);
    }

    @Test
    void servesAFamiliarUserBeforeAllWhoGuess() {
        for (int guesser = 1; guesser <= 40; guesser++) {
            begin(Standing.FAILED, "guess");
        }
        awaitWaiting(40);

        begin(Standing.FAMILIAR, "honest");
        begin(Standing.NEW, "new");
        awaitWaiting(42);
        awaitBegun("guess", "guess");

        ends.release();
        awaitBegun("guess", "guess", "honest");
        ends.release();
        awaitBegun("guess", "guess", "honest", "new");
        ends.release(42);
    }

    private void awaitBegun(String... whose) {
        Awaitility.await().atMost(LIMIT).untilAsserted(() -> assertThat(order).containsExactly(whose));
    }

    /** Guessers from many addresses can keep the gate busy for days, and nobody of a lower priority gets a turn meanwhile. */
    @Test
    void keepsNoTurnOfAClientThatGaveUp() {
        begin(Standing.NEW, "guess");
        begin(Standing.NEW, "guess");
        awaitBegun("guess", "guess");

        Optional<String> late = gate.run(Standing.FAILED, Duration.ofMillis(50), () -> "late");

        assertThat(late).isEmpty();
        assertThat(gate.waiting()).isEqualTo(2);
        ends.release(2);
    }

    private void begin(Standing standing, String what) {
        Thread.ofVirtual()
                .start(() -> gate.run(standing, LIMIT, () -> {
                    order.add(what);
                    ends.acquire();
                    return what;
                }));
    }

    private void awaitWaiting(int expected) {
        Awaitility.await().atMost(LIMIT).until(() -> gate.waiting() == expected);
    }
}
