package dev.agora.core.runtime;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the uncaught exceptions of threads and of lane tasks. The node goes on. Called by the thread that failed. */
public final class UncaughtFailures {
    private static final Logger log = LoggerFactory.getLogger(UncaughtFailures.class);

    private UncaughtFailures() {}

    /** Logs a failure of the work with that name. */
    public static void report(String name, Throwable failure) {
        if (failure instanceof UnavailableException) {
            log.debug("a task of {} is dropped: {}", name, failure.getMessage());
        } else {
            log.error("a task of {} failed; the node goes on", name, failure);
        }
    }
}
