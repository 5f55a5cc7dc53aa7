package dev.agora.core.bus;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads that coordinators may use: one timer thread, and virtual threads for blocking work. Safe for all threads.
 */
public final class CoordinatorThreads implements AutoCloseable {
    private final ScheduledExecutorService scheduler = new Timers();
    private final ExecutorService executor = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("coordinator-", 0).factory());

    ScheduledExecutorService scheduler() {
        return scheduler;
    }

    ExecutorService executor() {
        return executor;
    }

    /** Ends all; close the coordinators first. Idempotent. */
    @Override
    public void close() {
        scheduler.shutdownNow();
        executor.shutdownNow();
    }

    /**
     * Runs each task with the context class loader of the thread that scheduled it, because each plug-in has its own
     * class loader.
     */
    private static final class Timers extends ScheduledThreadPoolExecutor {
        Timers() {
            super(1, Thread.ofPlatform().daemon().name("coordinator-timer").factory());
        }

        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(lent(task), delay, unit);
        }

        @Override
        public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
            ClassLoader classes = Thread.currentThread().getContextClassLoader();
            return super.schedule(
                    () -> {
                        Thread.currentThread().setContextClassLoader(classes);
                        return task.call();
                    },
                    delay,
                    unit);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long initial, long period, TimeUnit unit) {
            return super.scheduleAtFixedRate(lent(task), initial, period, unit);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long initial, long delay, TimeUnit unit) {
            return super.scheduleWithFixedDelay(lent(task), initial, delay, unit);
        }

        private static Runnable lent(Runnable task) {
            ClassLoader classes = Thread.currentThread().getContextClassLoader();
            return () -> {
                Thread.currentThread().setContextClassLoader(classes);
                task.run();
            };
        }
    }
}
