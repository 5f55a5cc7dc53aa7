package dev.agora.core.runtime;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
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

    private static final AtomicLongArray PROCESSORS =
            free(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), System.nanoTime());

    /** An account stands in line once for each processor, however many threads it has. */
    private static final Places IN_LINE = new Places(PROCESSORS.length());

    /** The heap for each computation that runs. One may take tens of megabytes that nobody counts. */
    private static final long HEAP_OF_A_COMPUTATION = 128L << 20;

    /** Apart from {@link #IN_LINE}: a thread in its turn must not wait for one that sleeps until the next. */
    private static final ComputingPlaces COMPUTING = new ComputingPlaces(
            Math.clamp(Runtime.getRuntime().maxMemory() / HEAP_OF_A_COMPUTATION, 2, PROCESSORS.length() + 1),
            Ticker.system());

    private static final ThreadLocal<Taker> TAKERS = ThreadLocal.withInitial(Taker::new);

    private final AtomicLongArray free;
    private final LongSupplier nanos;
    private final LongConsumer waiting;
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
        this(PROCESSORS, System::nanoTime, LockSupport::parkNanos);
        taker.beganNanos = nanos.getAsLong();
    }

    /**
     * Goes on with the thread's turn, by any clock.
     *
     * @param free for each processor, when its next turn can begin
     * @param waiting waits so many nanoseconds
     */
    Turns(AtomicLongArray free, LongSupplier nanos, LongConsumer waiting) {
        this.free = free;
        this.nanos = nanos;
        this.waiting = waiting;
    }

    /** Goes on with the thread's turn: for a loop that begins again and again within another one. */
    public static Turns inner() {
        return new Turns(PROCESSORS, System::nanoTime, LockSupport::parkNanos);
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
        long begun = System.nanoTime();
        try {
            return computation.get();
        } finally {
            if (System.nanoTime() - begun > TURN_NANOS) {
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

    /** So many processors, which are free from {@code now} on. */
    static AtomicLongArray free(int processors, long now) {
        AtomicLongArray free = new AtomicLongArray(processors);
        for (int processor = 0; processor < processors; processor++) {
            free.set(processor, now);
        }
        return free;
    }

    /** Goes on; after 2 ms it waits for its next turn first. To be called often. */
    public void next() {
        if (nanos.getAsLong() - taker.beganNanos > TURN_NANOS) {
            end();
        }
    }

    /** Waits for the next turn. */
    public void end() {
        if (isLane()) {
            awaitTurn();
            return;
        }
        Semaphore own = IN_LINE.of(taker.account);
        own.acquireUninterruptibly();
        try {
            awaitTurn();
        } finally {
            own.release();
        }
    }

    private void awaitTurn() {
        long now = nanos.getAsLong();
        waiting.accept(Math.max(PAUSE_NANOS, reserve(now) - now));
        taker.beganNanos = nanos.getAsLong();
    }

    /** Takes the earliest turn, and returns when it begins. */
    private long reserve(long now) {
        while (true) {
            int earliest = 0;
            for (int processor = 1; processor < free.length(); processor++) {
                if (free.get(processor) - free.get(earliest) < 0) {
                    earliest = processor;
                }
            }
            long next = free.get(earliest);
            long begin = next - now > 0 ? next : now;
            if (free.compareAndSet(earliest, next, begin + TURN_NANOS)) {
                return begin;
            }
        }
    }
}
