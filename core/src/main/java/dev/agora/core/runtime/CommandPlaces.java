package dev.agora.core.runtime;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Limits how many commands of users run at once, for each may hold some megabytes that nobody counts. An account always has a place for one command. Its further
 * ones share a number of places with those of all other accounts. Safe for all threads. See ADR 125.
 */
public final class CommandPlaces {
    private static final long HEAP_OF_A_SHARED_PLACE = 16L << 20;

    private final Places own;
    private final long shared;

    /** The accounts that have commands. This, the further fields and those of the accounts are guarded by this object. */
    private final Map<Object, Commands> accounts = new HashMap<>();

    /** The accounts with a waiting command: first the one that runs the fewest, then the one that has waited longest. */
    private final NavigableSet<Commands> queue = new TreeSet<>(Comparator.<Commands>comparingInt(each -> each.running)
            .thenComparingLong(each -> each.waiting.getFirst().number));

    private long sharedInUse;
    private long arrivals;

    /** Those of one account; changed only while it is not in the queue. */
    private static final class Commands {
        private final Deque<Waiting> waiting = new ArrayDeque<>(1);
        private int running;
    }

    private record Waiting(long number, Semaphore place) {}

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
        enter(account).acquireUninterruptibly();
        return () -> {
            leave(account);
            places.release();
        };
    }

    private synchronized Semaphore enter(Object account) {
        Waiting command = new Waiting(arrivals++, new Semaphore(0));
        change(accounts.computeIfAbsent(account, _ -> new Commands()), own -> own.waiting.add(command));
        admit();
        return command.place;
    }

    private synchronized void leave(Object account) {
        Commands commands = Objects.requireNonNull(accounts.get(account));
        sharedInUse -= commands.running > 1 ? 1 : 0;
        change(commands, own -> own.running--);
        if (commands.running == 0 && commands.waiting.isEmpty()) {
            accounts.remove(account);
        }
        admit();
    }

    private void admit() {
        while (!queue.isEmpty() && (queue.first().running == 0 || sharedInUse < shared)) {
            change(queue.first(), next -> {
                sharedInUse += next.running > 0 ? 1 : 0;
                next.running++;
                next.waiting.remove().place.release();
            });
        }
    }

    private void change(Commands commands, Consumer<Commands> change) {
        if (!commands.waiting.isEmpty()) {
            queue.remove(commands);
        }
        change.accept(commands);
        if (!commands.waiting.isEmpty()) {
            queue.add(commands);
        }
    }
}
