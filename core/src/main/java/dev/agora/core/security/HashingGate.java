package dev.agora.core.security;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** Hashes a few passwords at a time, those of the best {@link Standing} first, so that an honest login waits for one computation however many guess. Safe for all threads. */
final class HashingGate {
    private static final int FEWEST_THREADS = 2;
    /** A thread hashes in 19 MiB, so all of them take about a seventh of the heap. */
    private static final long HEAP_BYTES_OF_A_THREAD = 128L << 20;

    private static final Duration KEPT_THREADS = Duration.ofSeconds(5);

    private final AtomicLong numbers = new AtomicLong();

    /** The system takes turns with these, as it cannot with virtual threads: hashing holds up nobody who reads mail. */
    private final ThreadPoolExecutor threads;

    HashingGate(int atATime) {
        this.threads = new ThreadPoolExecutor(
                atATime,
                atATime,
                KEPT_THREADS.toMillis(),
                TimeUnit.MILLISECONDS,
                new PriorityBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("password-", 1).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** How many passwords a machine hashes at a time: guessers get half of its processors at most, but for the smallest machines. */
    static int threads(int processors, long heapBytes) {
        return (int) Math.max(FEWEST_THREADS, Math.min(processors / 2, heapBytes / HEAP_BYTES_OF_A_THREAD));
    }

    /** A client's priority, highest first. */
    enum Standing {
        /** This user logged in from there before. */
        FAMILIAR,
        /** Neither this user logged in from there, nor did a login fail there lately. */
        NEW,
        /** A login failed there lately. */
        FAILED
    }

    /** How many have their turn or stand in the queue for it. */
    int waiting() {
        return threads.getActiveCount() + threads.getQueue().size();
    }

    /** Runs {@code work} in its turn; empty when that did not come within {@code patience}. The caller bounds how many wait. */
    <T> Optional<T> run(Standing standing, Duration patience, Callable<T> work) {
        Turn<T> turn = new Turn<>(standing, numbers.incrementAndGet(), work);
        threads.execute(turn);
        try {
            return Optional.of(turn.get(patience));
        } catch (TimeoutException late) {
            threads.remove(turn); // Behind clients of a higher priority it would stay for as long as they keep coming.
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException failed) {
            throw new IllegalStateException("a password could not be hashed", failed.getCause());
        }
    }

    /** A waiting computation, ordered by priority and then by arrival. */
    private static final class Turn<T> extends FutureTask<T> implements Comparable<Turn<?>> {
        private final Standing standing;
        private final long number;
        private final CountDownLatch isBegun = new CountDownLatch(1);

        Turn(Standing standing, long number, Callable<T> work) {
            super(work);
            this.standing = standing;
            this.number = number;
        }

        /** The result. @throws TimeoutException when it was not begun in time */
        private T get(Duration patience) throws InterruptedException, ExecutionException, TimeoutException {
            if (!isBegun.await(patience.toMillis(), TimeUnit.MILLISECONDS) && cancel(false)) {
                throw new TimeoutException();
            }
            return get();
        }

        @Override
        public void run() {
            isBegun.countDown();
            super.run();
        }

        @Override
        public int compareTo(Turn<?> other) {
            int better = standing.compareTo(other.standing);
            return better != 0 ? better : Long.compare(number, other.number);
        }
    }
}
