package dev.agora.core.runtime;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Has long tasks take turns, on all processors but one. A virtual thread keeps its processor until it waits, and the scheduler may prefer those who have just waited
 * to those who come anew, so loops over much mail would hold up all clients of the node. Made where a loop begins and used on its thread; loops within loops share
 * their turns, for each would wait for those of the others otherwise.
 */
public final class Turns {
    private static final long TURN_NANOS = 2_000_000;

    private static final AtomicLongArray PROCESSORS =
            free(Math.max(1, Runtime.getRuntime().availableProcessors() - 1), System.nanoTime());

    /** When the present turn of each thread began. */
    private static final ThreadLocal<long[]> BEGAN = ThreadLocal.withInitial(() -> new long[1]);

    private final AtomicLongArray free;
    private final LongSupplier nanos;
    private final LongConsumer waiting;
    private final long[] began = BEGAN.get();

    /** Begins a turn. */
    public Turns() {
        this(PROCESSORS, System::nanoTime, LockSupport::parkNanos);
        began[0] = nanos.getAsLong();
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
        if (nanos.getAsLong() - began[0] > TURN_NANOS) {
            end();
        }
    }

    /** Waits for the next turn. */
    public void end() {
        long now = nanos.getAsLong();
        waiting.accept(Math.max(1, reserve(now) - now));
        began[0] = nanos.getAsLong();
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
