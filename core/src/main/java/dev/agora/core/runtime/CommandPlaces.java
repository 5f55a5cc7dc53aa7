package dev.agora.core.runtime;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Limits how many commands of users run at once, for each may hold some megabytes that nobody counts. An account always has a place for one command. Its further
 * ones share a number of places with those of all other accounts. Safe for all threads. See ADR 125.
 */
public final class CommandPlaces {
    private static final long HEAP_OF_A_SHARED_PLACE = 16L << 20;

    private final Places own;
    private final long shared;

    /** The commands of each account that has any. This, the waiting commands and the count of all are guarded by this object. */
    private final Map<Object, Integer> running = new HashMap<>();

    private final List<Waiting> waiting = new ArrayList<>();
    private int allRunning;

    private record Waiting(Object account, Semaphore place) {}

    /** The place of one command. */
    public interface Place extends AutoCloseable {
        /** Gives it back; once. */
        @Override
        void close();
    }

    /** So many for each account. As many are shared, and more with a large heap. */
    public CommandPlaces(int ofAnAccount) {
        this(new Places(ofAnAccount), Math.max(ofAnAccount, Runtime.getRuntime().maxMemory() / HEAP_OF_A_SHARED_PLACE));
    }

    /** A command needs one of its account's {@code own} places. Beyond its account's first, it needs one of the {@code shared} ones too. */
    public CommandPlaces(Places own, long shared) {
        this.own = own;
        this.shared = shared;
    }

    /** Waits for a place, also when the thread is interrupted. */
    public Place take(Object account) {
        Semaphore places = own.of(account);
        places.acquireUninterruptibly();
        return awaitAdmission(account, places);
    }

    /** The same; empty at once when the account has as many commands as it may, those that wait included. */
    public Optional<Place> tryTake(Object account) {
        Semaphore places = own.of(account);
        return places.tryAcquire() ? Optional.of(awaitAdmission(account, places)) : Optional.empty();
    }

    private Place awaitAdmission(Object account, Semaphore places) {
        Waiting command = new Waiting(account, new Semaphore(0));
        enter(command);
        command.place.acquireUninterruptibly();
        return () -> {
            leave(account);
            places.release();
        };
    }

    private synchronized void enter(Waiting command) {
        waiting.add(command);
        admit();
    }

    private synchronized void leave(Object account) {
        running.computeIfPresent(account, (_, count) -> count == 1 ? null : count - 1);
        allRunning--;
        admit();
    }

    /** The account that runs the fewest commands comes first. */
    private void admit() {
        while (!waiting.isEmpty()) {
            Waiting next =
                    Collections.min(waiting, Comparator.comparingInt(each -> running.getOrDefault(each.account, 0)));
            if (running.containsKey(next.account) && allRunning - running.size() >= shared) {
                return;
            }
            waiting.remove(next);
            running.merge(next.account, 1, Integer::sum);
            allRunning++;
            next.place.release();
        }
    }
}
