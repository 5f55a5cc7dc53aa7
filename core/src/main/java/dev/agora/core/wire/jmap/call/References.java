package dev.agora.core.wire.jmap.call;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.function.LongConsumer;

/** Puts results of earlier calls in the place of references to them (RFC 8620 §3.7). Pure. */
final class References {
    private static final int MOST_VALUES = 100_000;
    /** Each step keeps a copy of the rest. */
    private static final int LONGEST_PATH = 1024;

    /** What the visit of an element counts. That bounds the work of references whose results are empty. */
    private static final long STEP_OCTETS = 64;

    private References() {}

    /** The arguments with references resolved. Each result counts towards {@code hold} as if it were a copy, which it becomes when it is written. @throws MethodError when one does not resolve */
    static ObjectNode resolve(ObjectNode arguments, ArrayNode responses, LongConsumer hold) {
        ObjectNode resolved = Json.object();
        for (Map.Entry<String, JsonNode> argument : arguments.properties()) {
            String name = argument.getKey();
            if (!name.startsWith("#")) {
                resolved.set(name, argument.getValue());
            } else if (arguments.has(name.substring(1))) {
                throw MethodError.invalid("both " + name.substring(1) + " and " + name + " are given");
            } else {
                JsonNode result = result(argument.getValue(), responses, hold);
                hold.accept(Json.weight(result));
                resolved.set(name.substring(1), result);
            }
        }
        return resolved;
    }

    private static JsonNode result(JsonNode reference, ArrayNode responses, LongConsumer hold) {
        String call = reference.path("resultOf").asText();
        String name = reference.path("name").asText();
        String path = reference.path("path").asText();
        if (path.length() > LONGEST_PATH) {
            throw new MethodError("invalidResultReference", "a path has at most " + LONGEST_PATH + " characters");
        }
        for (JsonNode response : responses) {
            if (response.get(2).asText().equals(call)
                    && response.get(0).asText().equals(name)) {
                return follow(response.get(1), path, hold);
            }
        }
        throw new MethodError(
                "invalidResultReference", "call '" + call + "' before this one has no response '" + name + "'");
    }

    /** A JSON pointer, in which {@code *} stands for all elements of an array, and lists among the results become one list. */
    private static JsonNode follow(JsonNode value, String path, LongConsumer hold) {
        if (path.isEmpty()) {
            return value;
        }
        if (path.charAt(0) != '/') {
            throw new MethodError("invalidResultReference", "the path '" + path + "' does not begin with '/'");
        }
        int end = path.indexOf('/', 1);
        String step = end < 0 ? path.substring(1) : path.substring(1, end);
        String rest = end < 0 ? "" : path.substring(end);
        if (value.isArray() && step.equals("*")) {
            hold.accept(value.size() * (STEP_OCTETS + rest.length()));
            ArrayNode all = Json.array();
            for (JsonNode element : value) {
                JsonNode found = follow(element, rest, hold);
                if (found.isArray()) {
                    all.addAll((ArrayNode) found);
                } else {
                    all.add(found);
                }
                if (all.size() > MOST_VALUES) {
                    throw new MethodError("invalidResultReference", "the reference names too many values");
                }
            }
            return all;
        }
        String key = Patch.name(step);
        JsonNode next =
                value.isArray() && key.matches("0|[1-9][0-9]{0,8}") ? value.get(Integer.parseInt(key)) : value.get(key);
        if (next == null) {
            throw new MethodError("invalidResultReference", "the path leads to nothing at '" + step + "'");
        }
        return follow(next, rest, hold);
    }
}
