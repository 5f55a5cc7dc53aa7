package dev.agora.core.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shares processors between accounts: the next turn goes to the account that has had the least time. A thread loses its processor when it parks, so a slow
 * client holds nobody up. Called by {@link TurnTaker}; safe for all threads. Source: start-time fair queuing (Goyal, Vin and Cheng, 1996); ADR 128.
 */
final class TurnQueue {
    /** What a turn should take. */
    static final Duration TURN = Duration.ofMillis(2);

    /** A thread that seems to run for longer may hang on a disk. */
    static final Duration LONGEST_TURN = Duration.ofMillis(100);

    /** Nobody says when a thread begins to wait, so one of those in line looks so often. */
    private static final Duration LOOK = Duration.ofMillis(1);

    /** A carrier looks for other threads only when it runs out of those it has just served; a shorter wait is over by then. */
    private static final Duration PAUSE = Duration.ofNanos(50_000);

    private final int processors;
    private final Ticker ticker;

    /** This and all further fields are guarded by this object. */
    private final NavigableSet<Turn> waiting =
            new TreeSet<>(Comparator.<Turn>comparingLong(turn -> turn.startTag).thenComparingLong(turn -> turn.number));

    private final List<Turn> running = new ArrayList<>();

    /** For each account, the start tag of its last turn plus the nanoseconds that the turn took. Emptied whenever no turn runs. */
    private final Map<Object, Long> finishTags = new HashMap<>();

    /** The start tag of the turn that was admitted last. No turn gets a lower one, so an account saves nothing up while it rests. */
    private long virtualTime;

    private long arrivals;
    private long nanosSincePause;

    /** The waiting turn whose thread looks for processors that have become free; null while none waits. */
    private @Nullable Turn lookout;

    /** Each volatile field publishes the plain one before it. */
    private static final class Turn {
        private final Thread thread = Thread.currentThread();
        private final Object account;
        private final long number;
        private long startTag;
        private boolean pausesFirst;
        private volatile boolean isAdmitted;
        private long begunNanos;
        private volatile boolean hasBegun;

        Turn(Object account, long number, long startTag) {
            this.account = account;
            this.number = number;
            this.startTag = startTag;
        }

        boolean isOwn() {
            return thread.equals(Thread.currentThread());
        }

        boolean isOver(long nowNanos) {
            return hasBegun && (!isAtWork() || nowNanos - begunNanos > LONGEST_TURN.toNanos());
        }

        /** A thread that is blocked may be about to ask for its next turn. */
        private boolean isAtWork() {
            Thread.State state = thread.getState();
            return state == Thread.State.RUNNABLE || state == Thread.State.BLOCKED;
        }

        void wake() {
            if (!isOwn()) {
                LockSupport.unpark(thread);
            }
        }
    }

    TurnQueue(int processors, Ticker ticker) {
        this.processors = processors;
        this.ticker = ticker;
    }

    /** Lets this thread's carrier look for other threads. To be called while the thread has its place, for the next in line would take the carrier at once. */
    static void pause() {
        LockSupport.parkNanos(PAUSE.toNanos());
    }

    /** Ends this thread's turn, if it has one, and waits for its next, also when the thread is interrupted. */
    void await(Object account) {
        Turn own = enter(account);
        boolean isInterrupted = false;
        while (!own.isAdmitted) {
            isInterrupted |= Thread.interrupted();
            if (isLookout(own)) {
                LockSupport.parkNanos(LOOK.toNanos());
            } else if (!own.isAdmitted) {
                LockSupport.park();
            }
        }
        if (own.pausesFirst) {
            pause();
        }
        own.begunNanos = ticker.nanos();
        own.hasBegun = true;
        if (isInterrupted) {
            own.thread.interrupt();
        }
    }

    /** Ends this thread's turn, if it has one. */
    synchronized void leave() {
        end(Turn::isOwn);
        admitWaiting();
    }

    /** The thread stands in line before its processor is given away, or two accounts would alternate however long their turns are. */
    private synchronized Turn enter(Object account) {
        Turn own = new Turn(account, arrivals++, virtualTime);
        waiting.add(own);
        leave();
        return own;
    }

    /** Gives away the processors that have become free. Returns whether this turn is to look again. */
    private synchronized boolean isLookout(Turn own) {
        admitWaiting();
        return own.equals(lookout);
    }

    private void end(Predicate<Turn> isEnded) {
        for (Iterator<Turn> turns = running.iterator(); turns.hasNext(); ) {
            Turn turn = turns.next();
            if (isEnded.test(turn)) {
                turns.remove();
                long nanos = Math.min(ticker.nanos() - turn.begunNanos, LONGEST_TURN.toNanos());
                finishTags.put(turn.account, Math.max(turn.startTag, finishTag(turn)) + nanos);
                nanosSincePause += nanos;
            }
        }
    }

    private void admitWaiting() {
        long now = ticker.nanos();
        end(turn -> turn.isOver(now));
        while (running.size() < processors && !waiting.isEmpty()) {
            Turn next = waiting.removeFirst();
            if (finishTag(next) > next.startTag) { // Its account has had time that this tag does not show.
                next.startTag = finishTag(next);
                waiting.add(next);
            } else {
                admit(next);
            }
        }
        if (running.isEmpty()) {
            finishTags.clear();
        }
        if (lookout == null && !waiting.isEmpty()) {
            lookout = waiting.getLast();
            lookout.wake();
        }
    }

    private void admit(Turn next) {
        virtualTime = next.startTag;
        if (nanosSincePause >= TURN.toNanos()) {
            nanosSincePause = 0;
            next.pausesFirst = true;
        }
        if (next.equals(lookout)) {
            lookout = null;
        }
        running.add(next);
        next.isAdmitted = true;
        next.wake();
    }

    private long finishTag(Turn turn) {
        return finishTags.getOrDefault(turn.account, 0L);
    }
}
