package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/**
 * The argument {@code ifInState} (RFC 8620 §5.3): a change is refused when its subject is no longer as the caller read it. The methods that take the argument
 * hand it on to the log, which decides. Stateless.
 */
public final class StateCheck {
    static final String ARGUMENT = "ifInState";

    private StateCheck() {}

    /** The state that a call expects; empty when any will do. */
    public static Optional<String> expected(JsonNode arguments) {
        return arguments.hasNonNull(ARGUMENT)
                ? Optional.of(arguments.get(ARGUMENT).asText())
                : Optional.empty();
    }

    /** The error for a call whose state is not the present one; {@code cause} says what happened. */
    public static AdminException mismatch(String cause) {
        return AdminException.stateMismatch(cause
                + ", so your change was not made: look at how it is now, and repeat your change if you still want it");
    }
}
