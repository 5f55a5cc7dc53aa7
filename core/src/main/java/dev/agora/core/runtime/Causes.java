package dev.agora.core.runtime;

import dev.agora.spi.support.Failures;
import java.util.concurrent.CompletionException;

/** Follows the causes of a failure. Pure. */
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
}
