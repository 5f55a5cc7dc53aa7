package dev.agora.core.raft.readiness;

import dev.agora.core.raft.readiness.Hindrance.Kind;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Collects what keeps a node from taking mail. Whoever finds a cause reports it here, and clears it when it is over; listeners, status and
 * protocols read the whole. Begins with {@link Kind#JOINING}. Safe for all threads, under its own lock.
 */
public final class ReadinessBoard {
    private final Ticker ticker;
    private final Map<Kind, Cause> causes = new EnumMap<>(Kind.class);
    private final List<Consumer<Readiness>> listeners = new ArrayList<>();
    private long changedNanos;

    /** A board that measures ages by {@code ticker}. */
    public ReadinessBoard(Ticker ticker) {
        this.ticker = ticker;
        this.changedNanos = ticker.nanos();
        causes.put(Kind.JOINING, new Cause("the node starts", changedNanos));
    }

    /** Reports a cause, or another reason for one that lasts: its age then goes on. */
    public void hinder(Kind kind, String reason) {
        change(() -> {
            Cause before = causes.get(kind);
            causes.put(kind, new Cause(reason, before == null ? ticker.nanos() : before.sinceNanos));
        });
    }

    /** Says that a cause is over; no matter whether there was one. */
    public void clear(Kind kind) {
        change(() -> causes.remove(kind));
    }

    /** The present state. */
    public synchronized Readiness now() {
        long now = ticker.nanos();
        List<Hindrance> hindrances = new ArrayList<>();
        causes.forEach((kind, cause) ->
                hindrances.add(new Hindrance(kind, cause.reason, Duration.ofNanos(now - cause.sinceNanos))));
        return new Readiness(Duration.ofNanos(now - changedNanos), hindrances);
    }

    /** Tells the present state, then each time that a kind of cause comes or goes. The listener must not block. */
    public synchronized void listen(Consumer<Readiness> listener) {
        listeners.add(listener);
        listener.accept(now());
    }

    private synchronized void change(Runnable edit) {
        Set<Kind> before = Set.copyOf(causes.keySet());
        edit.run();
        if (before.isEmpty() != causes.isEmpty()) {
            changedNanos = ticker.nanos();
        }
        if (!before.equals(causes.keySet())) {
            Readiness now = now();
            listeners.forEach(listener -> listener.accept(now));
        }
    }

    /** A reported cause. */
    private record Cause(String reason, long sinceNanos) {}
}
