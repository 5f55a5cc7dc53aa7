package dev.agora.core.runtime;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/** Calls the POSIX functions on this process that Java does not offer. Safe for all threads. */
public final class PosixProcess {
    private static final int NOTHING_FOR_OTHERS = 0077;

    private PosixProcess() {}

    /**
     * From now on each file and directory that this process makes, also by a native library, is its owner's alone: 0600 and 0700 at most.
     * Holds for the whole process. Source: POSIX {@code umask}.
     */
    public static void keepNewFilesPrivate() {
        call("umask", FunctionDescriptor.of(JAVA_INT, JAVA_INT), NOTHING_FOR_OTHERS);
    }

    /** The number of the user whose rights this process has. Source: POSIX {@code geteuid}. */
    public static int user() {
        return call("geteuid", FunctionDescriptor.of(JAVA_INT));
    }

    @SuppressWarnings("restricted") // The shapes above are those of POSIX.
    private static int call(String function, FunctionDescriptor shape, Object... arguments) {
        Linker linker = Linker.nativeLinker();
        MethodHandle handle = linker.downcallHandle(linker.defaultLookup().findOrThrow(function), shape);
        try {
            return (int) handle.invokeWithArguments(arguments);
        } catch (Throwable impossible) {
            throw new IllegalStateException("the C function " + function + " cannot be called", impossible);
        }
    }
}
