package dev.agora.core.bus;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import java.security.CodeSource;
import java.util.function.Supplier;

/**
 * Guards calls into a plug-in. Each call runs with the plug-in's class loader as the context class loader, which
 * libraries use to find classes by name. A {@link CoordinatorException} passes through; any other {@code Throwable} is
 * wrapped in one that names the jar and the class. Immutable; safe for all threads.
 *
 * @param entry class of the plug-in that is called
 */
record PluginCalls(Class<?> entry) {
    /** Code of a failure that the plug-in's program or its jar causes, and no setting. */
    static final String FAULT = "PLUGIN_FAILED";

    /** The jar or folder that the class comes from. */
    String jar() {
        CodeSource source = entry.getProtectionDomain().getCodeSource();
        return source == null || source.getLocation() == null
                ? entry.getName()
                : source.getLocation().getPath();
    }

    /**
     * Calls the plug-in.
     *
     * @param occasion what the node was doing, after "failed"
     * @throws CoordinatorException that of the plug-in, or one of the code {@link #FAULT}
     */
    <T> T call(String occasion, Supplier<T> work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(entry.getClassLoader());
        try {
            return work.get();
        } catch (CoordinatorException told) {
            throw told;
        } catch (Throwable fault) { // Also a checked one: not every language declares them.
            throw fault(occasion, fault);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** The same without a result. */
    void run(String occasion, Runnable work) {
        var _ = call(occasion, () -> {
            work.run();
            return true;
        });
    }

    private CoordinatorException fault(String occasion, Throwable fault) {
        String remedy = fault instanceof LinkageError
                ? "a class that it needs is not in its jar, or in another version; put a complete jar in its place, and restart this node"
                : "it is a fault of the plug-in; take another version of it, and tell its author";
        return new CoordinatorException(
                Kind.BUG,
                FAULT,
                "the plug-in " + jar() + " failed " + occasion + " (" + entry.getName() + "): " + fault + "; " + remedy,
                fault);
    }
}
