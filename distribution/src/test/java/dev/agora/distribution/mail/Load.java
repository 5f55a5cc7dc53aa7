package dev.agora.distribution.mail;

import com.sun.management.OperatingSystemMXBean;
import dev.agora.core.runtime.Ticker;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;

/** Callers that each make one request after another, as fast as a server answers. Each has a virtual thread. */
final class Load {
    private static final double SECOND_NANOS = 1e9;
    private static final double PERCENT = 100;
    private static final Ticker TICKER = Ticker.system();
    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private Load() {}

    /** The work of one caller. */
    interface Caller {
        /**
         * Makes requests, and throws when one is refused.
         *
         * @param number of this caller, from 0
         * @param goesOn to be asked once after each answer, which it counts
         */
        void run(int number, BooleanSupplier goesOn) throws Exception;
    }

    /**
     * What a server took.
     *
     * @param perSecond requests that were answered
     * @param clientsPercent part of the machine's processors that this process took
     */
    record Rate(double perSecond, double clientsPercent) {}

    /** Runs the callers, first to warm up and then for the figure. */
    static Rate measure(Stage stage, int callers, Caller caller) throws Exception {
        LongAdder answered = new LongAdder();
        AtomicBoolean isOver = new AtomicBoolean();
        BooleanSupplier goesOn = () -> {
            answered.increment();
            return !isOver.get();
        };
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> running = new ArrayList<>();
            for (int index = 0; index < callers; index++) {
                int number = index;
                running.add(threads.submit(() -> {
                    caller.run(number, goesOn);
                    return null;
                }));
            }
            Rate rate;
            try {
                stage.pass(stage.scale().warmUp());
                rate = count(stage, answered);
            } finally {
                isOver.set(true);
            }
            for (Future<?> each : running) {
                each.get();
            }
            return rate;
        }
    }

    private static Rate count(Stage stage, LongAdder answered) throws InterruptedException {
        long begun = TICKER.nanos();
        long processor = SYSTEM.getProcessCpuTime();
        long before = answered.sum();
        stage.pass(stage.scale().measured());
        double passed = TICKER.nanos() - begun;
        return new Rate(
                (answered.sum() - before) * SECOND_NANOS / passed,
                (SYSTEM.getProcessCpuTime() - processor) * PERCENT / passed / SYSTEM.getAvailableProcessors());
    }
}
