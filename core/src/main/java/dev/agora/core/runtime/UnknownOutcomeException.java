package dev.agora.core.runtime;

import java.io.IOException;

/** A change may have been made, in whole or in part. The message says where to look. */
public final class UnknownOutcomeException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Says what happened, and what to do. */
    public UnknownOutcomeException(String message) {
        super(message);
    }

    /** The same, and keeps the cause. */
    public UnknownOutcomeException(String message, Throwable cause) {
        super(message, cause);
    }
}
