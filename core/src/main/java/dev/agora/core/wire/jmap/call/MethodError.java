package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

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

    /** The store was away during a call. One that {@code writes} may have changed something before. */
    static MethodError unreachable(boolean writes) {
        return new MethodError(writes ? PARTIAL : "serverUnavailable", "this node cannot reach the mail at the moment");
    }

    /** Properties of an object are wrong. */
    public static MethodError invalidProperties(String description, String... properties) {
        MethodError error = new MethodError("invalidProperties", description);
        for (String property : properties) {
            error.about(property);
        }
        return error;
    }

    /** A client has set a property that objects do not have, or that only the server sets. */
    public static MethodError notSettable(String property) {
        return invalidProperties("'" + property + "' is no property that a client sets", property);
    }

    /** The same error, which names one more property. */
    public MethodError about(String property) {
        ArrayNode properties = json.withArray("properties");
        if (properties.valueStream().noneMatch(known -> known.asText().equals(property))) {
            properties.add(property);
        }
        return this;
    }

    /** The same error of an object that lies at {@code path} in another one. Its properties become paths from there, but for those that {@code isWhole} already. */
    public MethodError below(String path, Predicate<String> isWhole) {
        List<String> inner =
                json.path("properties").valueStream().map(JsonNode::asText).toList();
        json.remove("properties");
        inner.forEach(property -> about(isWhole.test(property) ? property : path + "/" + property));
        return inner.isEmpty() ? about(path) : this;
    }

    /** The error as that of one object among several. @throws MethodError this one, when it ends the whole call */
    public ObjectNode ofObject() {
        if (OF_CALLS.contains(json.path("type").asText())) {
            throw this;
        }
        return json;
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
