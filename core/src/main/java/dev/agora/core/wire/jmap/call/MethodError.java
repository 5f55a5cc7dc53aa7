package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/** A call fails as a whole, or an object of a set (RFC 8620 §3.6.2, §5.3). Thrown by methods, written by {@link JmapProcessor} or {@link SetMethod}. */
public final class MethodError extends RuntimeException {
    private static final long serialVersionUID = 1;

    private static final String PARTIAL = "serverPartialFail";
    private static final Set<String> OF_CALLS = Set.of("stateMismatch", "serverUnavailable", PARTIAL);

    private final transient ObjectNode json;

    /** An error of a type, with words for whoever reads them. */
    public MethodError(String type, String description) {
        super(type + ": " + description, null, false, false);
        this.json = Json.object().put("type", type).put("description", description);
    }

    /** An argument is missing or wrong. */
    public static MethodError invalid(String description) {
        return new MethodError("invalidArguments", description);
    }

    /** The store was away during a call of this method. */
    static MethodError unreachable(JmapMethod method) {
        return new MethodError(
                method.writes() ? PARTIAL : "serverUnavailable", "this node cannot reach the mail at the moment");
    }

    /** Properties of an object are wrong. */
    public static MethodError invalidProperties(String description, String... properties) {
        MethodError error = new MethodError("invalidProperties", description);
        for (String property : properties) {
            error.about(property);
        }
        return error;
    }

    /** The same error, which names one more property. */
    public MethodError about(String property) {
        ArrayNode properties = json.withArray("properties");
        if (properties.valueStream().noneMatch(known -> known.asText().equals(property))) {
            properties.add(property);
        }
        return this;
    }

    /** Whether it ends the whole call, not one object's part of it. */
    public boolean isOfCall() {
        return OF_CALLS.contains(json.path("type").asText());
    }

    /** Whether it is not known what was done. */
    boolean isUncertain() {
        return json.path("type").asText().equals(PARTIAL);
    }

    /** The error as clients get it. */
    public ObjectNode json() {
        return json;
    }

    /** The same error with one more property. */
    public MethodError with(String name, JsonNode value) {
        json.set(name, value);
        return this;
    }
}
