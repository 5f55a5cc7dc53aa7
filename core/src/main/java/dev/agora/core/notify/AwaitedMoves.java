package dev.agora.core.notify;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the moves of one account back until this node serves them. While one waits, later ones merge behind it, so a store that lags costs no memory for each. An earlier
 * one waits by itself, for the later position may never come. Safe for all threads, and never blocks.
 */
final class AwaitedMoves {
    private final AccountId account;
    private final AppliedPositions applied;
    private final Executor executor;
    private final Consumer<Move> served;

    /** The positions that the store was asked for, each with what has merged behind it, if anything. Guarded by itself. */
    private final NavigableMap<Position, @Nullable Move> behind = new TreeMap<>();

    AwaitedMoves(AccountId account, AppliedPositions applied, Executor executor, Consumer<Move> served) {
        this.account = account;
        this.applied = applied;
        this.executor = executor;
        this.served = served;
    }

    void add(Move move) {
        synchronized (behind) {
            Position earlier = behind.floorKey(move.position());
            if (earlier != null) {
                behind.put(earlier, Move.merged(behind.get(earlier), move));
                return;
            }
            behind.put(move.position(), null);
        }
        applied.whenApplied(account, move.position(), () -> reached(move));
    }

    boolean isEmpty() {
        synchronized (behind) {
            return behind.isEmpty();
        }
    }

    private void reached(Move move) {
        @Nullable Move next;
        synchronized (behind) {
            next = behind.remove(move.position());
        }
        served.accept(move);
        if (next != null) {
            executor.execute(() -> add(next)); // Not from within the store, which may be applying an entry.
        }
    }
}
