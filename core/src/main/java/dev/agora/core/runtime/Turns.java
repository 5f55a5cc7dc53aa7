package dev.agora.core.runtime;

import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Has long tasks take turns, on all processors but one. A virtual thread keeps its processor until it waits, and the scheduler may prefer those who have just waited
 * to those who come anew, so loops over much mail would hold up all clients of the node. Made where a loop begins and used on its thread; loops within loops share
 * their turns, for each would wait for those of the others otherwise.
 */
public final class Turns {
    private static final long TURN_NANOS = 2_000_000;

    /** The least wait after long work. A carrier looks for other threads only when it runs out of those it has just served; a shorter wait is over by then. */
    private static final long PAUSE_NANOS = 50_000;

    private static final Ticker TICKER = Ticker.system();
    private static final int PROCESSORS = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
    private static final TurnQueue QUEUE = new TurnQueue(PROCESSORS, TICKER);

    /** An account stands in line once for each processor, however many threads it has. */
    private static final Places IN_LINE = new Places(PROCESSORS);

    /** The heap for each computation that runs. One may take tens of megabytes that nobody counts. */
    private static final long HEAP_OF_A_COMPUTATION = 128L << 20;

    /** Apart from {@link #IN_LINE}: a thread in its turn must not wait for one that sleeps until the next. */
    private static final ComputingPlaces COMPUTING = new ComputingPlaces(
            Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_OF_A_COMPUTATION, 2, PROCESSORS + 1), TICKER);

    private static final ThreadLocal<Taker> TAKERS = ThreadLocal.withInitial(Taker::new);

    private final TurnQueue queue;
    private final Taker taker = TAKERS.get();

    /** The state of one thread. */
    private static final class Taker {
        /** The threads that work for no account count as one. */
        Object account = Turns.class;

        long beganNanos;
        boolean isComputing;
    }

    /** Begins a turn. */
    public Turns() {
        this(QUEUE);
        taker.beganNanos = TICKER.nanos();
    }

    /** Goes on with the thread's turn, in any queue. */
    Turns(TurnQueue queue) {
        this.queue = queue;
    }

    /** Goes on with the thread's turn: for a loop that begins again and again within another one. */
    public static Turns inner() {
        return new Turns(QUEUE);
    }

    /** Says for whom this thread works from now on: an account, or any other key that is to count as one. Turns are shared between accounts, not between threads (ADR 117). */
    public static void takeFor(Object account) {
        TAKERS.get().account = account;
    }

    /**
     * Runs a computation that cannot stop for turns, because a library does it or because it holds much memory. It waits for one of the {@link ComputingPlaces}.
     * It must not wait for a client, for another node, or for a lock whose holder may compute.
     */
    public static <T> T whole(Supplier<T> computation) {
        Taker taker = TAKERS.get();
        if (taker.isComputing || isLane()) {
            return computation.get();
        }
        taker.isComputing = true;
        try {
            return COMPUTING.run(taker.account, () -> pausingIfLong(computation));
        } finally {
            taker.isComputing = false;
        }
    }

    /** A lane holds no carrier, and must not wait for the work of clients. */
    private static boolean isLane() {
        return !Thread.currentThread().isVirtual();
    }

    /** Pauses while it still has its place, for the next in line would take the carrier at once. */
    private static <T> T pausingIfLong(Supplier<T> computation) {
        long begun = TICKER.nanos();
        try {
            return computation.get();
        } finally {
            if (TICKER.nanos() - begun > TURN_NANOS) {
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    /** As {@link #whole}, without a result. */
    public static void runWhole(Runnable computation) {
        var _ = whole(() -> {
            computation.run();
            return true;
        });
    }

    /** Goes on; after 2 ms it waits for its next turn first. To be called often. */
    public void next() {
        if (TICKER.nanos() - taker.beganNanos > TURN_NANOS) {
            end();
        }
    }

    /** Waits for the next turn. A lane goes on at once. */
    public void end() {
        if (!isLane()) {
            awaitTurn();
        }
        taker.beganNanos = TICKER.nanos();
    }

    private void awaitTurn() {
        queue.leave();
        Semaphore own = IN_LINE.of(taker.account);
        own.acquireUninterruptibly();
        try {
            LockSupport.parkNanos(PAUSE_NANOS);
            queue.enter();
        } finally {
            own.release();
        }
    }
}
