package dev.agora.core.runtime;

import java.util.function.Supplier;

/**
 * Has long tasks take turns, on all processors but one. A virtual thread keeps its processor until it waits, and the scheduler may prefer those who have just waited
 * to those who come anew, so loops over much mail would hold up all clients of the node. Time counts for the thread, however many loops it goes through. Safe for all
 * threads; lanes never wait here. See ADR 128 and ADR 130.
 */
public final class Turns {
    private static final Ticker TICKER = Ticker.system();
    private static final int PROCESSORS = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
    private static final TurnQueue QUEUE = new TurnQueue(PROCESSORS, TICKER);

    /** The heap for each computation that runs. One may take tens of megabytes that nobody counts. */
    private static final long HEAP_OF_A_COMPUTATION = 128L << 20;

    /** Apart from {@link #QUEUE}, for a computation keeps its memory while it waits. */
    private static final ComputingPlaces COMPUTING = new ComputingPlaces(
            Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_OF_A_COMPUTATION, 2, PROCESSORS + 1), TICKER);

    private static final ThreadLocal<TurnTaker> TAKERS = ThreadLocal.withInitial(() -> new TurnTaker(QUEUE, TICKER));

    /** Bound while its thread holds one of the places. */
    private static final ScopedValue<Boolean> IS_COMPUTING = ScopedValue.newInstance();

    private Turns() {}

    /** Says for whom this thread works from now on: an account, or any other key that is to count as one. Turns are shared between accounts, not between threads (ADR 117). */
    public static void takeFor(Object account) {
        TAKERS.get().takeFor(account);
    }

    /**
     * Runs a computation that cannot stop for turns, because a library does it or because it holds much memory. It waits for one of the {@link ComputingPlaces}.
     * It must not wait for a client, for another node, or for a lock whose holder may compute.
     */
    public static <T> T whole(Supplier<T> computation) {
        if (isLane() || IS_COMPUTING.isBound()) {
            return computation.get();
        }
        return ScopedValue.where(IS_COMPUTING, true)
                .call(() -> COMPUTING.run(TAKERS.get().account(), () -> pausingIfLong(computation)));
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
            if (TICKER.nanos() - begun > TurnQueue.TURN.toNanos()) {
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

    /** Goes on, but waits for a turn 0.25 ms after this thread first used this class, and then after each 2 ms. To be called often. */
    public static void next() {
        if (!isLane()) {
            TAKERS.get().next();
        }
    }

    /** Says that this thread's work is done. Without this, the next in line notices that up to a millisecond later. */
    public static void leave() {
        TAKERS.get().leave();
    }
}
