package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A request with calls to methods (RFC 8620 §3.3).
 *
 * @param createdIds ids of objects that earlier requests created, when the client sent them and so wants them back
 */
public record JmapRequest(Set<Capability> using, List<Call> calls, Optional<Map<String, String>> createdIds) {
    /** RFC 8620 §1.2. An error may repeat an id for each object. */
    private static final int LONGEST_ID = 255;

    /** Calls that a request may have. */
    public static final int MOST_CALLS = 64;

    /** Copies the collections. */
    public JmapRequest {
        using = Set.copyOf(using);
        calls = List.copyOf(calls);
        // Map.copyOf takes quadratic time for keys with one hash code (ADR 80).
        createdIds = createdIds.map(ids -> Collections.unmodifiableMap(new HashMap<>(ids)));
    }

    /** One call. */
    public record Call(String method, ObjectNode arguments, String id) {}

    /** The request in a JSON object. */
    public static JmapRequest of(JsonNode request) throws RequestError {
        if (request.isMissingNode()) {
            throw RequestError.of("notJSON", "the request is empty");
        }
        JsonNode using = request.path("using");
        JsonNode calls = request.path("methodCalls");
        if (!using.isArray() || !calls.isArray()) {
            throw notRequest("'using' and 'methodCalls' must be arrays");
        }
        Set<Capability> capabilities = EnumSet.noneOf(Capability.class);
        for (JsonNode uri : using) {
            if (!uri.isTextual()) {
                throw notRequest("'using' must hold strings");
            }
            capabilities.add(Capability.of(uri.textValue())
                    .orElseThrow(() ->
                            RequestError.of("unknownCapability", "there is no capability '" + uri.textValue() + "'")));
        }
        if (calls.size() > MOST_CALLS) {
            throw RequestError.limit("maxCallsInRequest", "a request has at most " + MOST_CALLS + " calls");
        }
        List<Call> all = new ArrayList<>();
        for (JsonNode call : calls) {
            boolean isCall = call.isArray()
                    && call.size() == 3
                    && call.get(0).isTextual()
                    && call.get(1).isObject()
                    && call.get(2).isTextual();
            if (!isCall) {
                throw notRequest("a call is an array of a name, an object and an id");
            }
            all.add(new Call(
                    call.get(0).textValue(),
                    (ObjectNode) call.get(1),
                    call.get(2).textValue()));
        }
        return new JmapRequest(capabilities, all, createdIds(request.path("createdIds")));
    }

    private static Optional<Map<String, String>> createdIds(JsonNode given) throws RequestError {
        if (given.isMissingNode() || given.isNull()) {
            return Optional.empty();
        }
        Map<String, String> ids = new HashMap<>();
        for (Map.Entry<String, JsonNode> id : given.properties()) {
            if (!id.getValue().isTextual() || id.getValue().textValue().length() > LONGEST_ID) {
                throw notRequest("'createdIds' must hold ids");
            }
            ids.put(id.getKey(), id.getValue().textValue());
        }
        return Optional.of(ids);
    }

    private static RequestError notRequest(String detail) {
        return RequestError.of("notRequest", detail);
    }
}
