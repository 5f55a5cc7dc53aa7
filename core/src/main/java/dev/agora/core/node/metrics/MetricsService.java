package dev.agora.core.node.metrics;

import dev.agora.core.config.MetricsConfig.Readers;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpService;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Answers {@code /metrics} for Prometheus, and leaves every other path to {@code others}. Safe for all threads; the first answer takes longer. */
public record MetricsService(NodeMetrics metrics, Readers readers, HttpService others) implements HttpService {
    private static final String PATH = "/metrics";
    private static final String FORMAT = "text/plain; version=0.0.4; charset=utf-8";

    @Override
    public HttpBody begin(HttpExchange exchange) {
        if (readers == Readers.NOBODY || !exchange.request().path().equals(PATH)) {
            return others.begin(exchange);
        }
        String method = exchange.request().method();
        if (!method.equals("GET") && !method.equals("HEAD")) {
            answer(exchange, 405, "the method here is GET\n");
        } else if (readers == Readers.LOOPBACK && !exchange.peer().isLoopbackAddress()) {
            answer(exchange, 403, "metrics are for clients on this host; metrics.readers = everyone opens them\n");
        } else {
            answer(exchange, 200, metrics.scrape());
        }
        return HttpBody.IGNORED;
    }

    private static void answer(HttpExchange exchange, int status, String text) {
        exchange.send(
                status, Map.of("Content-Type", FORMAT, "Allow", "GET, HEAD"), text.getBytes(StandardCharsets.UTF_8));
    }
}
