package dev.agora.core.store.rocks;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Actions that wait for positions of accounts; each runs once. Safe for all threads. */
final class PositionWaiters {
    /** A list is used only within an update of its entry. */
    private final Map<AccountId, List<Waiter>> waiting = new ConcurrentHashMap<>();

    /** Adds an action, and runs it when {@code applied} says meanwhile that it need not wait. */
    void add(AccountId account, Position position, Runnable action, Function<AccountId, Position> applied) {
        waiting.compute(account, (_, present) -> {
            List<Waiter> all = present == null ? new ArrayList<>() : present;
            all.add(new Waiter(position, action));
            return all;
        });
        Position now = applied.apply(account);
        if (!position.isAfter(now)) {
            advance(account, now);
        }
    }

    /** Runs what waited for up to a position. */
    void advance(AccountId account, Position position) {
        List<Waiter> reached = new ArrayList<>();
        waiting.computeIfPresent(account, (_, all) -> {
            all.removeIf(waiter -> !waiter.position.isAfter(position) && reached.add(waiter));
            return all.isEmpty() ? null : all;
        });
        reached.forEach(waiter -> waiter.action.run());
    }

    /** An action and the position it waits for. */
    private record Waiter(Position position, Runnable action) {}
}
