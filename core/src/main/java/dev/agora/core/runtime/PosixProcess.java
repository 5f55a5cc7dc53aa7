package dev.agora.core.runtime;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;

/** Calls the POSIX functions on this process that Java does not offer. Safe for all threads. */
public final class PosixProcess {
    private static final int NOTHING_FOR_OTHERS = 0077;
    private static final int READ_ONLY = 0;
    private static final FunctionDescriptor INT_TO_INT = FunctionDescriptor.of(JAVA_INT, JAVA_INT);

    private PosixProcess() {}

    /**
     * From now on each file and directory that this process makes, also by a native library, is its owner's alone: 0600 and 0700 at most.
     * Holds for the whole process. Source: POSIX {@code umask}.
     */
    public static void keepNewFilesPrivate() {
        call("umask", INT_TO_INT, NOTHING_FOR_OTHERS);
    }

    /** The number of the user whose rights this process has. Source: POSIX {@code geteuid}. */
    public static int user() {
        return call("geteuid", FunctionDescriptor.of(JAVA_INT));
    }

    /** That user for people: the name, or {@code user 1000} for one that has none. */
    public static String userName() {
        String name = System.getProperty("user.name", "?");
        return name.equals("?") ? "user " + user() : name;
    }

    /**
     * Waits until all is on disk that anybody has written to the file system of a directory. Source: Linux' {@code syncfs}; elsewhere POSIX {@code sync}.
     *
     * @throws IOException when the directory cannot be opened, or the disk fails
     */
    public static void syncFileSystem(Path directory) throws IOException {
        if (Linker.nativeLinker().defaultLookup().find("syncfs").isEmpty()) {
            call("sync", FunctionDescriptor.ofVoid());
            return;
        }
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = call(
                    "open",
                    FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT),
                    arena.allocateFrom(directory.toAbsolutePath().toString()),
                    READ_ONLY);
            if (descriptor < 0) {
                throw new IOException(directory + " cannot be opened; look at its rights and its device");
            }
            int outcome = call("syncfs", INT_TO_INT, descriptor);
            call("close", INT_TO_INT, descriptor);
            if (outcome < 0) {
                throw new IOException("the files in " + directory + " do not reach the disk; look at its device");
            }
        }
    }

    /** Returns 0 for a function without a result. */
    @SuppressWarnings("restricted") // The shapes above are those of POSIX.
    private static int call(String function, FunctionDescriptor shape, Object... arguments) {
        Linker linker = Linker.nativeLinker();
        MethodHandle handle = linker.downcallHandle(linker.defaultLookup().findOrThrow(function), shape);
        try {
            return handle.invokeWithArguments(arguments) instanceof Integer result ? result : 0;
        } catch (Throwable impossible) {
            throw new IllegalStateException("the C function " + function + " cannot be called", impossible);
        }
    }
}
