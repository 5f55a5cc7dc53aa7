package dev.agora.core.runtime;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import jdk.management.VirtualThreadSchedulerMXBean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives virtual threads more carrier threads while all that they have are held. One that waits for a disk, or computes, keeps its carrier, and there is one carrier for each
 * processor: two writes to a stalled disk would silence all sessions of a small machine (ADR 53). One for the process; confined to its lane.
 */
public final class CarrierWatch {
    private static final Logger log = LoggerFactory.getLogger(CarrierWatch.class);
    /** Finding the scheduler's bean loads many classes, and a node that starts has other things to do. */
    private static final Duration START = Duration.ofSeconds(10);

    private static final Duration PERIOD = Duration.ofSeconds(1);
    /** The scheduler's own limit of threads. */
    private static final int MOST_CARRIERS = 256;

    /** Twice the queues that the scheduler of a small machine has for other threads. */
    private static final int SENDERS = 16;

    private static final AtomicBoolean IS_STARTED = new AtomicBoolean();

    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    private final int usual = scheduler.getParallelism();
    /** Cleared by the virtual thread that was started to see whether it gets a carrier. */
    private final AtomicBoolean isProbeWaiting = new AtomicBoolean();

    /** For tests, which call {@link #look} themselves. */
    CarrierWatch() {}

    /** Watches for as long as the process lives. Idempotent. */
    public static void start() {
        if (IS_STARTED.getAndSet(true)) {
            return;
        }
        Lane lane = new Lane("carrier-watch");
        var _ = lane.after(START, () -> lane.every(PERIOD, new CarrierWatch()::look));
    }

    /** Doubles the carriers when the probe of the last look has not run, and takes them back once few are in use. */
    void look() {
        int carriers = scheduler.getParallelism();
        if (isProbeWaiting.get() && carriers < MOST_CARRIERS) {
            scheduler.setParallelism(Math.min(2 * carriers, MOST_CARRIERS));
            log.info(
                    "all {} threads for sessions wait for the disk or compute; there are {} now",
                    carriers,
                    scheduler.getParallelism());
        } else if (carriers > usual && scheduler.getMountedVirtualThreadCount() < usual) {
            scheduler.setParallelism(usual);
        }

        if (isProbeWaiting.get() && scheduler.getMountedVirtualThreadCount() < scheduler.getParallelism()) {
            wakeScheduler(scheduler.getParallelism());
        }
        if (scheduler.getQueuedVirtualThreadCount() > 0) {
            isProbeWaiting.set(true);
            Thread.ofVirtual().name("carrier-probe").start(() -> isProbeWaiting.set(false));
        }
    }

    /**
     * Puts a raised limit to use. The scheduler adds a carrier only when it is given a thread in a queue that is empty, or that must grow, and
     * each sender has one queue. So several senders give it threads that do nothing, and more with each raise.
     */
    private static void wakeScheduler(int threadsEach) {
        for (int sender = 0; sender < SENDERS; sender++) {
            Thread.ofPlatform().daemon().name("carrier-wake").start(() -> {
                for (int thread = 0; thread < threadsEach; thread++) {
                    Thread.ofVirtual().start(() -> {});
                }
            });
        }
    }
}
