package dev.agora.core.runtime;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the uncaught exceptions of threads and of lane tasks. The node goes on, unless it can start no thread. Called by the thread that failed. */
public final class UncaughtFailures {
    private static final Logger log = LoggerFactory.getLogger(UncaughtFailures.class);

    /** As the JVM ends when its heap is full. */
    private static final int OUT_OF_MEMORY = 3;

    private UncaughtFailures() {}

    /** Logs a failure of the work with that name. */
    public static void report(String name, Throwable failure) {
        endWithoutThreads(failure);
        if (failure instanceof UnavailableException) {
            log.debug("a task of {} is dropped: {}", name, failure.getMessage());
        } else {
            log.error("a task of {} failed; the node goes on", name, failure);
        }
    }

    /** Ends the process if the system has refused it a thread. No lane and no part of Ratis asks a second time, so the node would seem alive and do nothing. */
    public static void endWithoutThreads(Throwable failure) {
        if (Causes.root(failure) instanceof OutOfMemoryError refused
                && String.valueOf(refused.getMessage()).contains("native thread")) {
            try {
                log.error(
                        "the node ends, for it cannot start a thread; raise its limit of tasks (TasksMax, pids.max, ulimit -u)",
                        failure);
            } finally {
                Runtime.getRuntime().halt(OUT_OF_MEMORY);
            }
        }
    }
}
