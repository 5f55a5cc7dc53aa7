package dev.agora.core.runtime;

import com.github.benmanes.caffeine.cache.Cache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many computations run at once, for each holds a processor and memory that nobody counts. A free place goes to the account that has computed least
 * lately. One account leaves a place to the others, and so do all heavy accounts together. Safe for all threads. See ADR 125.
 */
final class ComputingPlaces {
    /** An account is in debt for so many times as long as it has computed: up to a twentieth of a processor is free. */
    private static final int DEBT_FACTOR = 20;

    /** With a longer debt an account is heavy. */
    private static final Duration LIGHT_DEBT = Duration.ofSeconds(1);

    private static final Duration LONGEST_DEBT = Duration.ofMinutes(1);

    private final int places;
    private final Ticker ticker;
    private final Cache<Object, Account> accounts;

    /** In the order of their coming. This, the two counts and the fields of each account are guarded by this object. */
    private final List<Computation> waiting = new ArrayList<>();

    private int taken;
    private int takenByHeavy;

    private static final class Account {
        private long debtEndNanos;
        private int taken;

        Account(long nowNanos) {
            debtEndNanos = nowNanos;
        }

        boolean isHeavy(long nowNanos) {
            return debtEndNanos - nowNanos > LIGHT_DEBT.toNanos();
        }

        void charge(long computedNanos, long nowNanos) {
            long debt = Math.max(0, debtEndNanos - nowNanos) + DEBT_FACTOR * computedNanos;
            debtEndNanos = nowNanos + Math.min(debt, LONGEST_DEBT.toNanos());
        }
    }

    private static final class Computation {
        private final Account account;
        private final Semaphore place = new Semaphore(0);
        private boolean isHeavy;

        Computation(Account account) {
            this.account = account;
        }
    }

    /** So many places, two at least. */
    ComputingPlaces(int places, Ticker ticker) {
        this.places = places;
        this.ticker = ticker;
        this.accounts = Caches.builder()
                .ticker(ticker::nanos)
                .expireAfterAccess(LONGEST_DEBT)
                .build();
    }

    /** Waits for a place, also when the thread is interrupted, and runs the work there. */
    <T> T run(Object account, Supplier<T> work) {
        Computation own = new Computation(accounts.get(account, _ -> new Account(ticker.nanos())));
        enter(own);
        own.place.acquireUninterruptibly();
        long begun = ticker.nanos();
        try {
            return work.get();
        } finally {
            leave(own, begun);
        }
    }

    private synchronized void enter(Computation computation) {
        waiting.add(computation);
        admit(ticker.nanos());
    }

    private synchronized void leave(Computation computation, long begunNanos) {
        long now = ticker.nanos();
        computation.account.charge(now - begunNanos, now);
        count(computation, -1);
        admit(now);
    }

    private void admit(long nowNanos) {
        for (Computation next = next(nowNanos); next != null; next = next(nowNanos)) {
            waiting.remove(next);
            next.isHeavy = next.account.isHeavy(nowNanos);
            count(next, 1);
            next.place.release();
        }
    }

    /** Who may begin now; null when nobody may. */
    private @Nullable Computation next(long nowNanos) {
        if (taken == places) {
            return null;
        }
        Computation best = null;
        for (Computation each : waiting) {
            Account account = each.account;
            boolean mayBegin = account.taken < places - 1 && (takenByHeavy < places - 1 || !account.isHeavy(nowNanos));
            if (mayBegin && (best == null || account.debtEndNanos - best.account.debtEndNanos < 0)) {
                best = each;
            }
        }
        return best;
    }

    private void count(Computation computation, int more) {
        taken += more;
        computation.account.taken += more;
        takenByHeavy += computation.isHeavy ? more : 0;
    }
}
