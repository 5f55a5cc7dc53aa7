package dev.agora.core.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the uncaught exceptions of threads and of lane tasks. The node goes on, unless it is one of the {@link FatalFailures}. Called by the thread that failed. */
public final class UncaughtFailures {
    private static final Logger log = LoggerFactory.getLogger(UncaughtFailures.class);

    /** While a disk fails, each request of a client fails in the same place. The code has only so many places. */
    private static final Map<String, Repeats> BY_PLACE = new ConcurrentHashMap<>();

    private static final int FRAMES = 3;
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private UncaughtFailures() {}

    /** Takes what threads leave uncaught. Also loads the classes that end the node, because they are needed when none can be loaded any more. */
    public static void install() {
        var _ = FatalFailures.reason(new Throwable());
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> report(thread.getName(), failure));
    }

    /** Logs a failure of the work with that name. */
    public static void report(String name, Throwable failure) {
        FatalFailures.endOn(failure);
        if (failure instanceof UnavailableException) {
            log.debug("a task of {} is dropped: {}", name, failure.getMessage());
            return;
        }
        long times = BY_PLACE.computeIfAbsent(place(failure), _ -> new Repeats(PAUSE))
                .next();
        if (times > 0) {
            log.error(
                    "a task of {} failed; the node goes on ({} such failures since this was last said)",
                    name,
                    times,
                    failure);
        }
    }

    private static String place(Throwable failure) {
        Throwable root = Causes.root(failure);
        return root.getClass() + " at "
                + Stream.of(root.getStackTrace()).limit(FRAMES).toList();
    }
}
