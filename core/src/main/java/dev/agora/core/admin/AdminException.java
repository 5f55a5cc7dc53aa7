package dev.agora.core.admin;

import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.UnknownOutcomeException;

/** A command that failed in an expected way; the reason is one line for the operator. */
public final class AdminException extends Exception {
    private static final long serialVersionUID = 1L;

    private final String type;
    private final String reason;

    /** Says why and what to do. */
    public AdminException(String reason) {
        this("refused", reason);
    }

    private AdminException(String type, String reason) {
        super(reason);
        this.type = type;
        this.reason = reason;
    }

    /** Says why and what to do, and keeps the cause. */
    public AdminException(String reason, Throwable cause) {
        super(reason, cause);
        this.type = "refused";
        this.reason = reason;
    }

    /** The caller decided on a state that is not the present one (RFC 8620 §5.3). */
    static AdminException stateMismatch(String reason) {
        return new AdminException("stateMismatch", reason);
    }

    /** An argument is missing, unknown or out of range (RFC 8620 §3.6.2). */
    public static AdminException invalidArguments(String reason) {
        return new AdminException("invalidArguments", reason);
    }

    /** The change may have been made or not (RFC 8620 §3.6.2). */
    public static AdminException unknownOutcome(String reason) {
        return new AdminException("serverPartialFail", reason);
    }

    /** The error for a change that failed so. */
    public static AdminException of(Exception failed) {
        String reason = Causes.words(failed);
        return failed instanceof UnknownOutcomeException ? unknownOutcome(reason) : new AdminException(reason, failed);
    }

    /** The type of the error in the API. */
    public String type() {
        return type;
    }

    /** Why, and what to do. */
    public String reason() {
        return reason;
    }
}
