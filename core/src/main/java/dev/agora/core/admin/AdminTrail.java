package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import java.util.stream.Collectors;

/** Is told of each call that was carried out, or refused. Called on the thread of the call; must not block. */
@FunctionalInterface
public interface AdminTrail {
    /**
     * Somebody made a call.
     *
     * @param who an account's address, or {@code the command line}
     * @param method the wire name
     * @param refusal why it was not, or may not have been, carried out
     */
    void called(String who, String method, JsonNode arguments, Optional<String> refusal);

    /** Why a call changed nothing although it has a result: the reasons of the nodes for which a switch was rolled back. */
    static Optional<String> refusalIn(JsonNode result) {
        return result.path("outcome").asText().equals("rolled back")
                ? Optional.of(result.path("reasons")
                        .propertyStream()
                        .map(reason -> "; node " + reason.getKey() + ": "
                                + reason.getValue().asText())
                        .collect(Collectors.joining("", "it was rolled back", "")))
                : Optional.empty();
    }
}
