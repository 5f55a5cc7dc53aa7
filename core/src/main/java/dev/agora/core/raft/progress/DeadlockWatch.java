package dev.agora.core.raft.progress;

import dev.agora.core.runtime.Lane;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a node whose replica has deadlocked. Ratis takes one lock for each entry, vote and change of role. Under it, it waits for threads and futures, which
 * the JVM's own detection of deadlocks does not see. Only a new process gets that lock back (ADR 102). Confined to a lane of its own.
 */
public final class DeadlockWatch implements AutoCloseable {
    /** Looks are counted and not time, so that a pause of the whole process is no deadlock. */
    static final int PATIENCE_LOOKS = 12;

    private static final Logger log = LoggerFactory.getLogger(DeadlockWatch.class);
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Supplier<Optional<Object>> lock;
    private final BooleanSupplier diskWorks;
    private final Consumer<String> end;
    private final Lane lane = new Lane("deadlock-watch");
    private final Lane probe = new Lane("deadlock-probe");

    /** Set by the probe, once it has got the lock. */
    private volatile boolean wasFree = true;

    private int triedHash;
    private int vainLooks;

    /**
     * Watches nothing until it is started.
     *
     * @param lock the object whose monitor is watched; empty while the replica is closed
     * @param diskWorks false or blocking while the disk is full, broken or stalled, which a new process would not mend
     * @param end is told the reason
     */
    public DeadlockWatch(Supplier<Optional<Object>> lock, BooleanSupplier diskWorks, Consumer<String> end) {
        this.lock = lock;
        this.diskWorks = diskWorks;
        this.end = end;
    }

    /** Looks every ten seconds from now on. */
    public void start() {
        lane.retry(PAUSE, () -> {
            look();
            return false;
        });
    }

    void look() {
        if (wasFree) {
            vainLooks = 0;
            lock.get().ifPresent(this::tryLock);
            return;
        }
        List<ThreadInfo> threads = List.of(ManagementFactory.getThreadMXBean().dumpAllThreads(true, false));
        vainLooks = threads.stream().noneMatch(this::worksUnderLock) && diskWorks.getAsBoolean() ? vainLooks + 1 : 0;
        if (vainLooks == PATIENCE_LOOKS && !wasFree) {
            for (ThreadInfo thread : threads) {
                log.error(
                        "thread {} is {} and holds {} at {}",
                        thread.getThreadName(),
                        thread.getThreadState(),
                        List.of(thread.getLockedMonitors()),
                        List.of(thread.getStackTrace()));
            }
            end.accept(
                    "its replica has deadlocked; start it again, and report this defect with the threads that are logged above");
        }
    }

    private void tryLock(Object monitor) {
        wasFree = false;
        triedHash = System.identityHashCode(monitor);
        probe.execute(() -> {
            synchronized (monitor) {
                wasFree = true;
            }
        });
    }

    private boolean worksUnderLock(ThreadInfo thread) {
        return thread.getThreadState() == Thread.State.RUNNABLE
                && Stream.of(thread.getLockedMonitors()).anyMatch(held -> held.getIdentityHashCode() == triedHash);
    }

    @Override
    public void close() {
        lane.close();
        probe.close();
    }
}
