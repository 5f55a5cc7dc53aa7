package dev.agora.spi;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A coordinator's failure, with a stable code and a kind that says who can mend it. The message says what was tried, with which
 * values, and what to do; secrets print as {@code ***}.
 */
public final class CoordinatorException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The kind of a failure, which says who can mend it. */
    public enum Kind {
        /**
         * The operator: a setting, a right, a certificate. It fails a start; found later, it shows in the health and may be tried again.
         */
        CONFIG,
        /** Time: it may be tried again. */
        TRANSIENT,
        /** Nobody by trying again: the backend refused for good. */
        PERMANENT,
        /** The caller's code: the contract was broken. */
        BUG
    }

    private final String code;
    private final Kind kind;

    /** A failure without a cause; {@code code} is upper case with underscores, stable over versions. */
    public CoordinatorException(Kind kind, String code, String message) {
        this(kind, code, message, null);
    }

    /** A failure with its cause, null where there is none. */
    public CoordinatorException(Kind kind, String code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
        this.code = code;
    }

    /**
     * A failure that the operator can mend.
     *
     * @since 1.2
     */
    public static CoordinatorException config(String code, String message) {
        return new CoordinatorException(Kind.CONFIG, code, message);
    }

    /**
     * A failure that time may mend.
     *
     * @since 1.2
     */
    public static CoordinatorException passing(String code, String message) {
        return new CoordinatorException(Kind.TRANSIENT, code, message);
    }

    /** The message, never null: the code stands in when a plug-in gave none. */
    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), code);
    }

    /** Stable code, such as {@code BROKER_UNREACHABLE}. */
    public String code() {
        return code;
    }

    /** Who can mend it. */
    public Kind kind() {
        return kind;
    }
}
