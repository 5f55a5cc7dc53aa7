package dev.agora.core.admin.web;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpService;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * {@code /healthz/live} says that the process answers, {@code /healthz/ready} whether it should be given mail and clients: 200 or 503, and each check
 * with its reason; some only tell what to mend. {@code ?exclude=space,certificate} keeps checks from failing it. Needs no login. Safe for all threads; does not block.
 */
public final class HealthService implements HttpService {
    private final Supplier<List<HealthCheck>> checks;

    /** Asks for the checks anew with each request. */
    public HealthService(Supplier<List<HealthCheck>> checks) {
        this.checks = checks;
    }

    @Override
    public HttpBody begin(HttpExchange exchange) {
        if (!exchange.request().is("GET")) {
            error(exchange, 405, "the method here is GET");
            return HttpBody.IGNORED;
        }
        switch (exchange.request().path()) {
            case "/healthz/live" ->
                answer(exchange, 200, JsonNodeFactory.instance.objectNode().put("live", true));
            case "/healthz/ready" -> ready(exchange);
            default -> error(exchange, 404, "there is nothing here; there are /healthz/live and /healthz/ready");
        }
        return HttpBody.IGNORED;
    }

    private void ready(HttpExchange exchange) {
        List<HealthCheck> all = checks.get();
        List<String> names = all.stream().map(HealthCheck::name).toList();
        String asked = exchange.request().parameter("exclude");
        List<String> excluded = asked.isEmpty() ? List.of() : List.of(asked.split(",", -1));
        if (!names.containsAll(excluded)) {
            error(exchange, 400, "'" + asked + "' cannot be excluded; give some of " + String.join(",", names));
            return;
        }
        boolean isReady = all.stream().noneMatch(check -> check.isInTheWay() && !excluded.contains(check.name()));
        ObjectNode answer = JsonNodeFactory.instance.objectNode().put("ready", isReady);
        ArrayNode each = answer.putArray("checks");
        for (HealthCheck check : all) {
            ObjectNode entry = each.addObject()
                    .put("name", check.name())
                    .put("ok", check.trouble().isEmpty());
            check.trouble().ifPresent(reason -> entry.put("reason", reason));
        }
        answer(exchange, isReady ? 200 : 503, answer);
    }

    private static void error(HttpExchange exchange, int status, String reason) {
        answer(exchange, status, JsonNodeFactory.instance.objectNode().put("error", reason));
    }

    private static void answer(HttpExchange exchange, int status, ObjectNode body) {
        exchange.send(
                status,
                Map.of("Content-Type", "application/json", "Cache-Control", "no-store", "Allow", "GET, HEAD"),
                (body.toString() + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
