package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import java.util.HashMap;
import java.util.Map;

/** Builds HTTP responses with the common header fields, which let browser scripts of any origin read them. */
final class Replies {
    private static final String TYPE = "Content-Type";

    private Replies() {}

    /** Fields of an answer, with others added. */
    static Map<String, String> fields(Map<String, String> others) {
        Map<String, String> fields = new HashMap<>(Map.of(
                "Access-Control-Allow-Origin", "*",
                "Access-Control-Expose-Headers", "*",
                "Cache-Control", "no-store",
                "X-Content-Type-Options", "nosniff"));
        fields.putAll(others);
        return fields;
    }

    static void json(HttpExchange exchange, int status, ObjectNode body) {
        exchange.send(status, fields(Map.of(TYPE, "application/json")), Json.write(body));
    }

    /** Sends a client on to where it finds the answer, which nobody else may. */
    static void redirect(HttpExchange exchange, String place) {
        exchange.send(302, fields(Map.of("Location", place)), new byte[0]);
    }

    static void answer(HttpExchange exchange, Answer answer) {
        if (answer.isResponse()) {
            json(exchange, 200, answer.json());
        } else {
            problem(exchange, answer, Map.of());
        }
    }

    static void problem(HttpExchange exchange, RequestError error) {
        problem(exchange, Answer.of(error), error.fields());
    }

    /** Tells why the whole request fails (RFC 7807). */
    private static void problem(HttpExchange exchange, Answer error, Map<String, String> others) {
        Map<String, String> fields = fields(others);
        fields.put(TYPE, "application/problem+json");
        if (error.status() == 503 || error.status() == 429) {
            fields.put("Retry-After", "1");
        }
        if (error.status() == 401) {
            fields.put("WWW-Authenticate", "Basic realm=\"Agora\", charset=\"UTF-8\", Bearer realm=\"Agora\"");
        }
        exchange.send(error.status(), fields, Json.write(error.json()));
    }

    /** What a browser asks before it sends a request with credentials (Fetch standard, CORS-preflight). */
    static void preflight(HttpExchange exchange) {
        exchange.send(
                204,
                Map.of(
                        "Access-Control-Allow-Origin", "*",
                        "Access-Control-Allow-Methods", "GET, HEAD, POST, OPTIONS",
                        "Access-Control-Allow-Headers",
                                "Authorization, Content-Type, Idempotency-Key, Last-Event-ID, Range",
                        "Access-Control-Max-Age", "86400"),
                new byte[0]);
    }
}
