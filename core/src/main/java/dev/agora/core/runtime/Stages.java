package dev.agora.core.runtime;

import java.util.concurrent.CompletionException;

/** Reads the failures of completion stages. */
public final class Stages {
    private Stages() {}

    /** The failure itself, without the {@link CompletionException} in which a dependent stage wraps it. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
