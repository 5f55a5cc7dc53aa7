package dev.agora.core.runtime;

import java.util.function.Supplier;

/**
 * Has long tasks take turns, on all processors but one. A virtual thread keeps its processor until it waits, and the scheduler may prefer those who have just waited
 * to those who come anew, so loops over much mail would hold up all clients of the node. Made where a loop begins and used on its thread; loops within loops share
 * their turns, for each would wait for those of the others otherwise.
 */
public final class Turns {
    private static final long TURN_NANOS = TurnQueue.TURN.toNanos();

    /** How long a thread runs before its first turn. Until then it holds up all who come after it, however little they want. */
    private static final long GRACE_NANOS = 250_000;

    private static final Ticker TICKER = Ticker.system();
    private static final int PROCESSORS = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
    private static final TurnQueue QUEUE = new TurnQueue(PROCESSORS, TICKER);

    /** The heap for each computation that runs. One may take tens of megabytes that nobody counts. */
    private static final long HEAP_OF_A_COMPUTATION = 128L << 20;

    /** Apart from {@link #QUEUE}, for a computation keeps its memory while it waits. */
    private static final ComputingPlaces COMPUTING = new ComputingPlaces(
            Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_OF_A_COMPUTATION, 2, PROCESSORS + 1), TICKER);

    private static final ThreadLocal<Taker> TAKERS = ThreadLocal.withInitial(Taker::new);

    private final TurnQueue queue;
    private final Taker taker = TAKERS.get();

    /** The state of one thread. */
    private static final class Taker {
        /** The threads that work for no account count as one. */
        Object account = Turns.class;

        long beganNanos = TICKER.nanos();
        boolean takesTurns;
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

    private static <T> T pausingIfLong(Supplier<T> computation) {
        long begun = TICKER.nanos();
        try {
            return computation.get();
        } finally {
            if (TICKER.nanos() - begun > TURN_NANOS) {
                TurnQueue.pause();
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

    /** Goes on, but waits for a turn after the first 0.25 ms, and then after each 2 ms. To be called often. */
    public void next() {
        if (TICKER.nanos() - taker.beganNanos > (taker.takesTurns ? TURN_NANOS : GRACE_NANOS)) {
            end();
        }
    }

    /** Waits for the next turn. A lane goes on at once. */
    public void end() {
        if (!isLane()) {
            taker.takesTurns = true;
            queue.await(taker.account);
        }
        taker.beganNanos = TICKER.nanos();
    }

    /** Says that this thread's work is done. Without this, the next in line notices that up to a millisecond later. */
    public static void leave() {
        if (TAKERS.get().takesTurns) {
            QUEUE.leave();
        }
    }
}
