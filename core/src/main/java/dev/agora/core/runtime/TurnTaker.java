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

    private long dueNanos;
    private boolean hasHadTurn;

    /** The grace begins now. */
    TurnTaker(TurnQueue queue, Ticker ticker) {
        this.queue = queue;
        this.ticker = ticker;
        this.dueNanos = ticker.nanos() + GRACE.toNanos();
    }

    Object account() {
        return account;
    }

    void takeFor(Object whom) {
        account = whom;
    }

    /** Waits when a turn is due. Time that the thread has spent waiting counts too: the JDK does not tell a virtual thread's processor time. */
    void next() {
        if (ticker.nanos() - dueNanos > 0) {
            hasHadTurn = true;
            queue.await(account);
            dueNanos = ticker.nanos() + TurnQueue.TURN.toNanos();
        }
    }

    /** Ends the thread's turn, if it has one. */
    void leave() {
        if (hasHadTurn) {
            queue.leave();
        }
    }
}
