package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives methods the argument {@code ifInState} (RFC 8620 §5.3): a change is refused when its subject is no longer as the caller read it. Of two such calls on one
 * node, only one passes. The check is not part of the log entry, so two calls on different nodes at the same moment may both pass. Safe for all threads.
 */
public final class StateCheck {
    private static final String ARGUMENT = "ifInState";

    private final States states;
    /** The names of the subjects that a checked call is changing now. */
    private final Set<String> changing = ConcurrentHashMap.newKeySet();

    /** Compares with the states that {@code states} reads. */
    public StateCheck(States states) {
        this.states = states;
    }

    /** A thing that has a state, with the methods that change it. */
    public enum Subject {
        /** The settings of the account that the argument {@code address} names. */
        ACCOUNT,
        /** The singleton. */
        COORDINATOR;

        /** The methods that take its state. */
        List<AdminMethod> methods() {
            return switch (this) {
                case ACCOUNT ->
                    List.of(
                            AdminMethod.ACCOUNT_SET_PASSWORD,
                            AdminMethod.ACCOUNT_DISABLE,
                            AdminMethod.ACCOUNT_ENABLE,
                            AdminMethod.ACCOUNT_SET_QUOTA,
                            AdminMethod.ACCOUNT_SET_ALIAS,
                            AdminMethod.ACCOUNT_SET_ROLE,
                            AdminMethod.ACCOUNT_DELETE);
                case COORDINATOR -> List.of(AdminMethod.COORDINATOR_SET);
            };
        }

        private String words(JsonNode arguments) throws AdminException {
            return switch (this) {
                case ACCOUNT ->
                    "the account " + AdminHandler.required(arguments, "address").toLowerCase(Locale.ROOT);
                case COORDINATOR -> "the coordinator";
            };
        }
    }

    /** Reads states. */
    @FunctionalInterface
    public interface States {
        /**
         * The state of a call's subject, with every change that the cluster has acknowledged; empty when the subject does not exist. May block.
         *
         * @throws AdminException when this node cannot confirm that it is up to date
         */
        Optional<String> of(Subject subject, JsonNode arguments) throws AdminException;
    }

    /** The same commands with the check. A method without a subject refuses the argument, so that no caller relies on a check that is not made. */
    public AdminServer.Commands guard(AdminServer.Commands commands) {
        Map<String, AdminHandler> handlers = new HashMap<>(commands.handlers());
        handlers.replaceAll((method, handler) -> arguments -> {
            try (var _ = claim(method, arguments)) {
                return handler.handle(arguments);
            }
        });
        Map<String, AdminStream> streams = new HashMap<>(commands.streams());
        streams.replaceAll((method, stream) -> (arguments, items) -> {
            try (var _ = claim(method, arguments)) {
                return stream.stream(arguments, items);
            }
        });
        return new AdminServer.Commands(handlers, streams, commands.transfers());
    }

    private Claim claim(String method, JsonNode arguments) throws AdminException {
        if (!arguments.hasNonNull(ARGUMENT)) {
            return () -> {};
        }
        Subject subject = subject(method);
        String name = subject.words(arguments);
        if (!changing.add(name)) {
            throw mismatch(name + " is being changed at this moment");
        }
        try {
            Optional<String> state = states.of(subject, arguments);
            if (!state.equals(Optional.of(arguments.path(ARGUMENT).asText()))) {
                throw mismatch(
                        "somebody else has " + (state.isPresent() ? "changed " : "deleted ") + name + " meanwhile");
            }
        } catch (AdminException | RuntimeException refused) {
            changing.remove(name);
            throw refused;
        }
        return () -> changing.remove(name);
    }

    private static Subject subject(String method) throws AdminException {
        return Arrays.stream(Subject.values())
                .filter(subject ->
                        subject.methods().stream().map(AdminMethod::wireName).anyMatch(method::equals))
                .findFirst()
                .orElseThrow(() -> new AdminException(method + " has no state to compare: leave out " + ARGUMENT));
    }

    private static AdminException mismatch(String cause) {
        return AdminException.stateMismatch(cause
                + ", so your change was not made: look at how it is now, and repeat your change if you still want it");
    }

    /** Keeps other checked calls off a subject until it is closed. */
    private interface Claim extends AutoCloseable {
        @Override
        void close();
    }
}
