package dev.agora.core.runtime;

import dev.agora.spi.support.Failures;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.concurrent.CompletionException;

/** Follows the causes of a failure, and puts it into words. Safe for all threads. */
public final class Causes {
    private Causes() {}

    /** The failure that the chain began with; the given one when it has no cause. */
    public static Throwable root(Throwable failure) {
        return Failures.causes(failure).getLast();
    }

    /** The failure itself, without the {@link CompletionException} in which a dependent stage wraps it. */
    public static Throwable unwrapped(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** What a failure says, for an operator. The JDK's exceptions about files have only a path as their message; this adds what is wrong with it. */
    public static String words(Throwable failure) {
        String said = failure.getMessage();
        if (said == null) {
            return failure.toString();
        }
        Throwable cause = failure.getCause();
        if (failure instanceof UncheckedIOException && cause != null && said.equals(cause.toString())) {
            return words(cause);
        }
        return switch (failure) {
            case NoSuchFileException _ -> "there is no file or directory " + said;
            case AccessDeniedException _ ->
                "permission denied: " + said + " (this process runs as " + PosixProcess.userName()
                        + "; look at the owner and the rights, also of the directories above)";
            case FileAlreadyExistsException _ -> said + " exists already";
            case NotDirectoryException _ -> said + " is no directory";
            case DirectoryNotEmptyException _ -> "the directory " + said + " is not empty";
            default -> said;
        };
    }

    /** Whether the system lacked descriptors or memory. That says nothing about the file or the port, and may pass. */
    public static boolean isShortage(Throwable failure) {
        String said = String.valueOf(root(failure).getMessage());
        return said.contains("Too many open files") || said.contains("Cannot allocate memory");
    }
}
