package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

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
}
