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

    private final VirtualThreadSchedulerMXBean scheduler =
            ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
    private final int usual = scheduler.getParallelism();
    /** Cleared by the virtual thread that was started to see whether it gets a carrier. */
    private final AtomicBoolean isProbeWaiting = new AtomicBoolean();

    /** For tests, which call {@link #look} themselves. */
    CarrierWatch() {}

    /** Watches for as long as the process lives. */
    public static void start() {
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
        // The scheduler adds a carrier only when it is given a thread, so this also puts a raised limit to use.
        if (scheduler.getQueuedVirtualThreadCount() > 0) {
            isProbeWaiting.set(true);
            Thread.ofVirtual().name("carrier-probe").start(() -> isProbeWaiting.set(false));
        }
    }
}
