package dev.agora.core.runtime;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Gives the processors for long work to one thread after another, in the order of their coming. A thread keeps its processor while it runs, and loses it when it
 * waits for anything, so a slow client holds nobody up. Called by {@link Turns}; safe for all threads. See ADR 127.
 */
final class TurnQueue {
    /** Nobody says when a thread begins to wait, so the first in line looks so often. */
    private static final Duration LOOK = Duration.ofMillis(1);

    /** A thread that seems to run for longer may hang on a disk. */
    static final Duration LONGEST_TURN = Duration.ofMillis(100);

    private final Ticker ticker;
    private final Semaphore line = new Semaphore(1, true);

    /** For each processor, null while it is free. Only the first in line begins a turn. */
    private final AtomicReferenceArray<@Nullable Turn> turns;

    private volatile @Nullable Thread first;

    private record Turn(Thread thread, long begunNanos) {
        boolean isOver(long nowNanos) {
            return thread.getState() != Thread.State.RUNNABLE || nowNanos - begunNanos > LONGEST_TURN.toNanos();
        }
    }

    TurnQueue(int processors, Ticker ticker) {
        this.turns = new AtomicReferenceArray<>(processors);
        this.ticker = ticker;
    }

    /** Waits for a processor. An interrupted thread goes on without one, as soon as it is the first. */
    void enter() {
        Thread own = Thread.currentThread();
        line.acquireUninterruptibly();
        first = own;
        try {
            while (!tryBegin(own) && !own.isInterrupted()) {
                LockSupport.parkNanos(LOOK.toNanos());
            }
        } finally {
            first = null;
            line.release();
        }
    }

    private boolean tryBegin(Thread own) {
        long now = ticker.nanos();
        for (int processor = 0; processor < turns.length(); processor++) {
            Turn turn = turns.get(processor);
            if (turn == null || turn.isOver(now)) {
                turns.set(processor, new Turn(own, now));
                return true;
            }
        }
        return false;
    }

    /** Frees this thread's processor, if it has one. */
    void leave() {
        for (int processor = 0; processor < turns.length(); processor++) {
            Turn turn = turns.get(processor);
            if (turn != null
                    && turn.thread.equals(Thread.currentThread())
                    && turns.compareAndSet(processor, turn, null)) {
                LockSupport.unpark(first);
            }
        }
    }
}
