package dev.agora.core.admin.web;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import java.util.HashMap;
import java.util.Map;

/** Answers of the administration; pages of other origins cannot read them. */
final class AdminReplies {
    private AdminReplies() {}

    /** Fields that each answer has, with others added. */
    static Map<String, String> fields(Map<String, String> others) {
        Map<String, String> fields =
                new HashMap<>(Map.of("Cache-Control", "no-store", "X-Content-Type-Options", "nosniff"));
        fields.putAll(others);
        return fields;
    }

    static void json(HttpExchange exchange, ObjectNode body) {
        json(exchange, body, Map.of());
    }

    static void json(HttpExchange exchange, ObjectNode body, Map<String, String> others) {
        Map<String, String> fields = fields(others);
        fields.put("Content-Type", "application/json");
        exchange.send(200, fields, Json.write(body));
    }

    /** Tells why a request fails (RFC 7807). A browser is not made to ask for a password: the page does that. */
    static void problem(HttpExchange exchange, RequestError error) {
        Map<String, String> fields = fields(error.fields());
        fields.put("Content-Type", "application/problem+json");
        if (error.status() == 401) {
            fields.put("WWW-Authenticate", "Bearer realm=\"Agora\"");
        }
        exchange.send(error.status(), fields, Json.write(error.json()));
    }
}
