package dev.agora.core.runtime;

import org.jspecify.annotations.Nullable;

/**
 * Something that this node depends on is away. That is no fault of the code, and the node's health or log says it already: a client is told to try again, and work in
 * the background is dropped.
 */
public class UnavailableException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    /** Says what is away. */
    public UnavailableException(String message) {
        super(message);
    }

    /** The same with what has failed. */
    protected UnavailableException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
