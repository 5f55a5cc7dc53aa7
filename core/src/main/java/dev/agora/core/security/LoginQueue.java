package dev.agora.core.security;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.security.HashingGate.Standing;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Lets logins wait for the {@link HashingGate}, as thousands do after another node has failed. Each address waits in a line of its own, and only the first few of a
 * line stand at the gate. So addresses take turns, and a guesser loses its standing with the first wrong password. Blocks; safe for all threads. See ADR 153.
 */
final class LoginQueue {
    /** Logins of one standing that may wait for each thread: about what it hashes before their patience ends. */
    static final int PLACES_OF_A_THREAD = 1024;

    /** An address whose logins fail gets one of so many places. */
    static final int SHARES_OF_FAILED = 8;

    /** Whoever has waited behind so many wrong passwords of its line is turned away. Else guesses could be queued by the thousand before their address is blocked. */
    static final int MOST_WRONG = 32;

    private static final int MOST_NEW_PASSWORDS = 64;

    private final HashingGate gate;
    private final int threads;
    private final Duration patience;
    private final Ticker ticker;

    /** How many logins wait, by standing and by {@link Origin}; under the gate, how many new passwords. */
    private final Map<Object, Integer> waiting = new ConcurrentHashMap<>();

    private final Cache<Origin, Line> lines = Caches.builder().weakValues().build();
    private final Map<Attempt, CompletableFuture<Optional<Boolean>>> attempts = new ConcurrentHashMap<>();

    /** Published to the threads that hash. */
    private volatile boolean isStopped;

    /** An address with the standing of a login from there. */
    private record Origin(AddressRange client, Standing standing) {}

    private record Attempt(AddressRange client, String login) {}

    /** The places at the gate of those who wait in one line, and how many of their passwords were wrong. */
    private record Line(Semaphore front, AtomicInteger wrong) {}

    /** Hashes on so many {@code threads}; a login waits for {@code patience} at most. */
    LoginQueue(int threads, Duration patience, Ticker ticker) {
        this.gate = new HashingGate(threads);
        this.threads = threads;
        this.patience = patience;
        this.ticker = ticker;
    }

    /**
     * Compares a password in its turn; empty when the client is turned away.
     *
     * @param login names user, password and hash: connections of one address that bring the same share one computation
     * @param standing asked when the login comes, and again when it reaches the gate
     */
    Optional<Boolean> fits(AddressRange client, String login, Supplier<Standing> standing, Callable<Boolean> fits) {
        Origin origin = new Origin(client, standing.get());
        return inAPlace(origin, () -> shared(new Attempt(client, login), () -> inLine(origin, standing, fits)));
    }

    /** Hashes a new password, for somebody who has logged in; empty when too many wait. */
    Optional<String> hash(Callable<String> work) {
        return counted(gate, MOST_NEW_PASSWORDS, () -> gate.run(Standing.FAMILIAR, patience, work));
    }

    /** Turns all logins away from now on, so that the node stops without hashing for those who wait. */
    void stop() {
        isStopped = true;
    }

    boolean isStopped() {
        return isStopped;
    }

    private Optional<Boolean> inAPlace(Origin origin, Supplier<Optional<Boolean>> wait) {
        int places = PLACES_OF_A_THREAD * threads;
        int share = origin.standing == Standing.FAILED ? places / SHARES_OF_FAILED : places;
        return counted(origin, share, () -> counted(origin.standing, places, wait));
    }

    private <T> Optional<T> counted(Object who, int most, Supplier<Optional<T>> wait) {
        try {
            return waiting.merge(who, 1, Integer::sum) <= most ? wait.get() : Optional.empty();
        } finally {
            waiting.computeIfPresent(who, (_, count) -> count == 1 ? null : Integer.valueOf(count - 1));
        }
    }

    private Optional<Boolean> shared(Attempt attempt, Supplier<Optional<Boolean>> wait) {
        CompletableFuture<Optional<Boolean>> own = new CompletableFuture<>();
        CompletableFuture<Optional<Boolean>> earlier = attempts.putIfAbsent(attempt, own);
        if (earlier != null) {
            return earlier.join();
        }
        Optional<Boolean> fits = Optional.empty();
        try {
            fits = wait.get();
            return fits;
        } finally {
            attempts.remove(attempt);
            own.complete(fits);
        }
    }

    private Optional<Boolean> inLine(Origin origin, Supplier<Standing> standing, Callable<Boolean> fits) {
        long deadline = ticker.nanos() + patience.toNanos();
        boolean isFamiliar = origin.standing == Standing.FAMILIAR;
        // An office is new and failed by turns while one of its devices has an old password.
        Line line = lines.get(
                isFamiliar ? origin : new Origin(origin.client, Standing.NEW),
                _ -> new Line(new Semaphore(threads, true), new AtomicInteger()));
        int wrongBefore = line.wrong.get();
        if (!reachesFront(line)) {
            return Optional.empty();
        }
        try {
            Standing now = standing.get();
            // A user who is familiar no longer would hold up those who are.
            if (line.wrong.get() - wrongBefore >= MOST_WRONG || (isFamiliar && now != Standing.FAMILIAR)) {
                return Optional.empty();
            }
            Optional<Boolean> outcome = gate.run(
                            now, Duration.ofNanos(deadline - ticker.nanos()), () -> unlessStopped(fits))
                    .flatMap(ran -> ran);
            if (!outcome.orElse(true)) {
                line.wrong.incrementAndGet();
            }
            return outcome;
        } finally {
            line.front.release();
        }
    }

    private Optional<Boolean> unlessStopped(Callable<Boolean> fits) throws Exception {
        return isStopped ? Optional.empty() : Optional.of(fits.call());
    }

    private boolean reachesFront(Line line) {
        try {
            return line.front.tryAcquire(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
