package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.security.HashingGate.Guest;
import dev.agora.core.security.HashingGate.Standing;
import java.net.InetAddress;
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

    private HashingGate gate = new HashingGate(LIMIT, 2);
    /** One for each computation that may end. */
    private final Semaphore ends = new Semaphore(0);
    /** What was begun. */
    private final List<String> order = new CopyOnWriteArrayList<>();

    private final List<Optional<String>> refused = new CopyOnWriteArrayList<>();

    @Test
    void takesMoreThreadsWithMoreProcessorsAndHeap() {
        assertThat(HashingGate.threads(1, 128L << 20)).isEqualTo(2);
        assertThat(HashingGate.threads(64, 512L << 20)).isEqualTo(4);
        assertThat(HashingGate.threads(16, 8L << 30)).isEqualTo(8);
    }

    @Test
    void servesAFamiliarUserBeforeAllWhoGuess() {
        for (int guesser = 1; guesser <= 40; guesser++) {
            begin(new Guest(client("192.0.2." + guesser), Standing.FAILED), "guess");
        }
        awaitWaiting(40);

        begin(new Guest(client("198.51.100.1"), Standing.FAMILIAR), "honest");
        begin(new Guest(client("198.51.100.2"), Standing.NEW), "new");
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

    @Test
    void leavesPlacesToOthersWhenOneAddressGuesses() {
        for (int guess = 0; guess < 100; guess++) {
            begin(new Guest(client("192.0.2.1"), Standing.FAILED), "guess");
        }
        Awaitility.await().atMost(LIMIT).until(() -> refused.size() == 92);

        begin(new Guest(client("192.0.2.2"), Standing.NEW), "new");
        awaitWaiting(101);
        ends.release(9);

        Awaitility.await().atMost(LIMIT).until(() -> order.contains("new"));
        assertThat(refused).hasSize(92);
    }

    /** Guessers from many addresses can keep the gate busy for days, and nobody of a lower priority gets a turn meanwhile. */
    @Test
    void keepsNoTurnOfAClientThatGaveUp() {
        gate = new HashingGate(Duration.ofSeconds(2), 2);
        begin(new Guest(client("192.0.2.1"), Standing.NEW), "guess");
        begin(new Guest(client("192.0.2.2"), Standing.NEW), "guess");
        awaitBegun("guess", "guess");

        Optional<String> late = gate.run(new Guest(client("192.0.2.3"), Standing.FAILED), () -> "late");

        assertThat(late).isEmpty();
        assertThat(gate.waiting()).isEqualTo(2);
        ends.release(2);
    }

    private int begun;

    private void begin(Guest guest, String what) {
        begun++;
        Thread.ofVirtual().start(() -> {
            Optional<String> done = gate.run(guest, () -> {
                order.add(what);
                ends.acquire();
                return what;
            });
            if (done.isEmpty()) {
                refused.add(done);
            }
        });
    }

    private void awaitWaiting(int expected) {
        assertThat(begun).isEqualTo(expected);
        Awaitility.await().atMost(LIMIT).until(() -> gate.waiting() + refused.size() == expected);
    }

    private static AddressRange client(String address) {
        return AddressRange.of(InetAddress.ofLiteral(address));
    }
}
