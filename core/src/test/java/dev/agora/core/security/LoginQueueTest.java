package dev.agora.core.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.runtime.Ticker;
import dev.agora.core.security.HashingGate.Standing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A crowd of logins before one thread that hashes, which is held up until all have come. */
class LoginQueueTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final AddressRange OFFICE = AddressRange.parse("192.0.2.1");
    private static final AddressRange HOME = AddressRange.parse("192.0.2.2");
    private static final Optional<Boolean> RIGHT = Optional.of(true);
    private static final Optional<Boolean> TURNED_AWAY = Optional.empty();

    private final LoginQueue queue = new LoginQueue(1, Duration.ofHours(1), Ticker.system());
    private final CompletableFuture<Boolean> goOn = new CompletableFuture<>();
    private final List<Thread> clients = new ArrayList<>();
    private final List<String> hashed = Collections.synchronizedList(new ArrayList<>());
    private final List<Optional<Boolean>> outcomes = Collections.synchronizedList(new ArrayList<>());

    @AfterEach
    void stop() {
        goOn.complete(true);
    }

    @Test
    void letsAWholeOfficeWaitAndNoMoreThanItHasPlacesFor() {
        come(LoginQueue.PLACES_OF_A_THREAD + 5, OFFICE, "user", () -> Standing.NEW);

        hashAll();

        assertThat(outcomes).filteredOn(RIGHT::equals).hasSize(LoginQueue.PLACES_OF_A_THREAD);
        assertThat(outcomes).filteredOn(TURNED_AWAY::equals).hasSize(5);
    }

    @Test
    void letsOtherAddressesAndFamiliarUsersPassAnOffice() {
        come(100, OFFICE, "user", () -> Standing.NEW);
        come(1, HOME, "at home", () -> Standing.NEW);
        come(1, OFFICE, "familiar", () -> Standing.FAMILIAR);

        hashAll();

        assertThat(hashed.subList(1, 3)).containsExactly("familiar 0", "at home 0");
    }

    @Test
    void hashesOnceForTheConnectionsOfOneProgram() {
        for (int connection = 0; connection < 5; connection++) {
            come(1, HOME, "ann", () -> Standing.NEW);
        }

        hashAll();

        assertThat(hashed).hasSize(1);
        assertThat(outcomes).hasSize(5).containsOnly(RIGHT);
    }

    @Test
    void letsNobodyQueueGuessesAheadOfABlock() {
        come(500, OFFICE, "wrong", () -> Standing.NEW);

        hashAll();

        assertThat(hashed).hasSize(LoginQueue.MOST_WRONG);
    }

    @Test
    void leavesPlacesToOthersWhenOneAddressGuesses() {
        int share = LoginQueue.PLACES_OF_A_THREAD / LoginQueue.SHARES_OF_FAILED;
        come(share + 5, OFFICE, "wrong", () -> Standing.FAILED);
        come(1, HOME, "mistyped once", () -> Standing.FAILED);
        assertThat(outcomes).hasSize(5).containsOnly(TURNED_AWAY);

        hashAll();

        assertThat(outcomes).containsOnlyOnce(RIGHT);
    }

    @Test
    void turnsAwayWhoHasLostHerPrecedenceWhileSheWaited() {
        AtomicReference<Standing> standing = new AtomicReference<>(Standing.FAMILIAR);
        come(10, OFFICE, "wrong", standing::get);
        standing.set(Standing.FAILED);

        hashAll();

        assertThat(hashed).hasSize(1);
    }

    @Test
    void hashesForNobodyWhoWaitsWhenTheNodeStops() {
        come(10, OFFICE, "user", () -> Standing.NEW);
        queue.stop();

        hashAll();

        assertThat(hashed).hasSize(1);
    }

    /** Returns when each of them waits or has its answer. */
    private void come(int count, AddressRange client, String who, Supplier<Standing> standing) {
        for (int number = 0; number < count; number++) {
            String login = who + " " + number;
            clients.add(Thread.ofVirtual()
                    .start(() -> outcomes.add(queue.fits(client, login, standing, () -> {
                        hashed.add(login);
                        return goOn.join() && !who.equals("wrong");
                    }))));
        }
        await().atMost(LIMIT).until(() -> !hashed.isEmpty() && clients.stream().allMatch(LoginQueueTest::rests));
    }

    private static boolean rests(Thread thread) {
        return switch (thread.getState()) {
            case WAITING, TIMED_WAITING, TERMINATED -> true;
            case NEW, RUNNABLE, BLOCKED -> false;
        };
    }

    private void hashAll() {
        goOn.complete(true);
        await().atMost(LIMIT).until(() -> outcomes.size() == clients.size());
    }
}
