package dev.agora.core.runtime;

import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the process after a failure that it would never recover from: the node would seem alive and do nothing. No lane and no part of Ratis asks twice for a
 * thread, and the JVM never tries again to resolve a class (JVMS §5.4.3). Called by the thread that failed.
 */
public final class FatalFailures {
    private static final Logger log = LoggerFactory.getLogger(FatalFailures.class);

    /** As the JVM ends when its heap is full. */
    private static final int EXIT_CODE = 3;

    /** Causes may form a circle. */
    private static final int MOST_CAUSES = 100;

    private FatalFailures() {}

    /** Ends the process if the failure or one of its causes is fatal. */
    public static void endOn(Throwable failure) {
        Optional<String> reason = reason(failure);
        if (reason.isPresent()) {
            end(reason.get());
        }
    }

    /** Ends the process. The reason completes "the node ends, for". */
    public static void end(String reason) {
        try {
            log.error("the node ends, for {}", reason);
        } finally {
            Runtime.getRuntime().halt(EXIT_CODE);
        }
    }

    /** Why the node cannot go on, and the remedy; empty when it can. */
    static Optional<String> reason(Throwable failure) {
        int left = MOST_CAUSES;
        for (Throwable cause = failure; cause != null && left-- > 0; cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError
                    && String.valueOf(cause.getMessage()).contains("native thread")) {
                return Optional.of(
                        "it cannot start a thread; raise its limit of tasks (TasksMax, pids.max, ulimit -u)");
            }
            if (cause instanceof NoClassDefFoundError
                    && cause.getCause() instanceof ClassNotFoundException missing
                    && isOwn(missing)) {
                return Optional.of("it cannot read its own class " + missing.getMessage()
                        + "; look at the disk that holds lib/, and overwrite no jar of a running node");
            }
        }
        return Optional.empty();
    }

    /** Whether the node's loader missed a class that its jars list. A plug-in's loader may lack the same class, and the node then runs on without that plug-in. */
    private static boolean isOwn(ClassNotFoundException missing) {
        String own = ClassLoader.getSystemClassLoader().getName();
        // At a repeat no loader is asked, and the first frame is the class that needs the missing one.
        boolean isOfOwnLoader = Stream.of(missing.getStackTrace())
                .limit(1)
                .anyMatch(frame ->
                        frame.getClassName().endsWith(".BuiltinClassLoader") || own.equals(frame.getClassLoaderName()));
        return isOfOwnLoader
                && ClassLoader.getSystemResource(
                                String.valueOf(missing.getMessage()).replace('.', '/') + ".class")
                        != null;
    }
}
