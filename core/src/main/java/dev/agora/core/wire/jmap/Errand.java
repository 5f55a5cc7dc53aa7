package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.AccountId;
import dev.agora.core.wire.jmap.call.JmapRequest;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import java.util.Optional;

/**
 * A JMAP request with its user, in the form that nodes forward to each other.
 *
 * @param key names the request when it must not be carried out twice: the Idempotency-Key field
 * @param json as the client sent it
 * @param request what that says
 */
record Errand(User user, Optional<String> key, JsonNode json, JmapRequest request) {
    /** Reads the request. @throws RequestError when it is none */
    static Errand of(User user, Optional<String> key, JsonNode json) throws RequestError {
        return new Errand(user, key, json, JmapRequest.of(json));
    }

    /** What {@link #read} reads. */
    ObjectNode write() {
        ObjectNode written = Json.object()
                .put("account", user.account().value())
                .put("name", user.name())
                .put("credential", user.credential());
        key.ifPresent(name -> written.put("key", name));
        return written.set("request", json);
    }

    /** What another node wrote. @throws RequestError when the request has what this version does not know */
    static Errand read(JsonNode written) throws RequestError {
        User user = new User(
                new AccountId(written.path("account").asLong()),
                written.path("name").asText(),
                written.path("credential").asText());
        return of(user, Optional.ofNullable(written.path("key").textValue()), written.path("request"));
    }
}
