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
 * with its reason; some only tell what to mend. Needs no login. Safe for all threads; does not block.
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
            answer(exchange, 405, JsonNodeFactory.instance.objectNode().put("error", "the method here is GET"));
            return HttpBody.IGNORED;
        }
        switch (exchange.request().path()) {
            case "/healthz/live" ->
                answer(exchange, 200, JsonNodeFactory.instance.objectNode().put("live", true));
            case "/healthz/ready" -> ready(exchange);
            default ->
                answer(
                        exchange,
                        404,
                        JsonNodeFactory.instance
                                .objectNode()
                                .put("error", "there is nothing here; there are /healthz/live and /healthz/ready"));
        }
        return HttpBody.IGNORED;
    }

    private void ready(HttpExchange exchange) {
        List<HealthCheck> all = checks.get();
        boolean isReady = all.stream().noneMatch(HealthCheck::isInTheWay);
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

    private static void answer(HttpExchange exchange, int status, ObjectNode body) {
        exchange.send(
                status,
                Map.of("Content-Type", "application/json", "Cache-Control", "no-store", "Allow", "GET, HEAD"),
                (body.toString() + "\n").getBytes(StandardCharsets.UTF_8));
    }
}
