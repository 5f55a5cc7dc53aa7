package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The argument {@code ifInState} (RFC 8620 §5.3): a change is refused when its subject is no longer as the caller read it. The methods that take the argument
 * hand it on to the log, which decides. Stateless.
 */
public final class StateCheck {
    /** The methods that take the argument. */
    static final List<AdminMethod> METHODS = List.of(
            AdminMethod.ACCOUNT_SET_PASSWORD,
            AdminMethod.ACCOUNT_DISABLE,
            AdminMethod.ACCOUNT_ENABLE,
            AdminMethod.ACCOUNT_SET_QUOTA,
            AdminMethod.ACCOUNT_SET_ALIAS,
            AdminMethod.ACCOUNT_SET_ROLE,
            AdminMethod.ACCOUNT_DELETE,
            AdminMethod.COORDINATOR_SET);

    private static final String ARGUMENT = "ifInState";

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

    /** The same commands, of which those that compare no state refuse the argument: no caller shall rely on a check that is not made. */
    public static AdminServer.Commands guard(AdminServer.Commands commands) {
        Map<String, AdminHandler> handlers = new HashMap<>(commands.handlers());
        handlers.replaceAll((method, handler) -> arguments -> handler.handle(checked(method, arguments)));
        Map<String, AdminStream> streams = new HashMap<>(commands.streams());
        streams.replaceAll((method, stream) -> (arguments, items) -> stream.stream(checked(method, arguments), items));
        return new AdminServer.Commands(handlers, streams, commands.transfers());
    }

    private static JsonNode checked(String method, JsonNode arguments) throws AdminException {
        if (expected(arguments).isPresent()
                && METHODS.stream().map(AdminMethod::wireName).noneMatch(method::equals)) {
            throw new AdminException(method + " has no state to compare: leave out " + ARGUMENT);
        }
        return arguments;
    }
}
