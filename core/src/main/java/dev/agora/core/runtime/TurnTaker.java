package dev.agora.core.runtime;

import java.time.Duration;

/** Decides when one thread asks the {@link TurnQueue} for a turn. Made by {@link Turns}, and confined to that thread. */
final class TurnTaker {
    /** How long a thread runs before its first turn. Until then it holds up all who come after it, however little they want. */
    static final Duration GRACE = Duration.ofNanos(250_000);

    private final TurnQueue queue;
    private final Ticker ticker;

    /** The threads that work for no account count as one. */
    private Object account = TurnTaker.class;

    private Phase phase = Phase.BEFORE_FIRST_STEP;
    private long dueNanos;

    private enum Phase {
        /** This time does not count, for most of it is spent waiting for other nodes. */
        BEFORE_FIRST_STEP,
        IN_GRACE,
        IN_TURNS
    }

    TurnTaker(TurnQueue queue, Ticker ticker) {
        this.queue = queue;
        this.ticker = ticker;
    }

    Object account() {
        return account;
    }

    void takeFor(Object whom) {
        account = whom;
    }

    /** Comes before each step of the thread's work, and waits when a turn is due. */
    void next() {
        long now = ticker.nanos();
        if (phase == Phase.BEFORE_FIRST_STEP) {
            phase = Phase.IN_GRACE;
            dueNanos = now + GRACE.toNanos();
        } else if (now - dueNanos > 0) {
            phase = Phase.IN_TURNS;
            queue.await(account);
            dueNanos = ticker.nanos() + TurnQueue.TURN.toNanos();
        }
    }

    /** Ends the thread's turn, if it has one. */
    void leave() {
        if (phase == Phase.IN_TURNS) {
            queue.leave();
        }
    }
}
