package dev.agora.core.node.metrics;

import dev.agora.core.config.Secrets;
import dev.agora.core.model.NodeId;
import dev.agora.core.store.row.StoredTask.Outcome;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.InvalidConfigurationException;
import io.micrometer.core.ipc.http.HttpUrlConnectionSender;
import io.micrometer.registry.otlp.OtlpConfig;
import io.micrometer.registry.otlp.OtlpHttpMetricsSender;
import io.micrometer.registry.otlp.OtlpMeterRegistry;
import io.micrometer.registry.otlp.OtlpMetricsSender;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts meters to an OpenTelemetry collector by OTLP over HTTP. Interval, headers and attributes are those of OpenTelemetry's own environment variables. Confined
 * to the thread that posts.
 */
final class OtlpOutlet implements OtlpMetricsSender {
    private static final Logger log = LoggerFactory.getLogger(OtlpOutlet.class);
    private static final String METRICS = "/v1/metrics";
    private static final String MALFORMED = "OTEL_EXPORTER_OTLP_HEADERS must be name=value,name=value on one line";
    private static final int LONGEST_REASON = 200;

    /** A node that stops posts once more, and waits for it. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final OtlpMetricsSender http = new OtlpHttpMetricsSender(new HttpUrlConnectionSender(PATIENCE, PATIENCE));
    private final Consumer<Supplier<Outcome>> runs;
    private boolean isFailing;

    private OtlpOutlet(Consumer<Supplier<Outcome>> runs) {
        this.runs = runs;
    }

    /**
     * A registry that posts what it holds, until it is closed. {@code runs} is given each post to carry out and record. Empty when the environment cannot be
     * understood, which counts as a failed run.
     */
    static Optional<MeterRegistry> open(URI collector, NodeId node, Consumer<Supplier<Outcome>> runs) {
        try {
            return Optional.of(OtlpMeterRegistry.builder(new Config(address(collector), node))
                    .threadFactory(
                            Thread.ofPlatform().daemon().name("metrics-push").factory())
                    .metricsSender(new OtlpOutlet(runs))
                    .build());
        } catch (RuntimeException refused) {
            String words = "no metrics are posted, for a variable OTEL_* is not understood: " + firstLine(refused)
                    + "; mend or unset it, and start the node again. OTEL_METRIC_EXPORT_INTERVAL counts milliseconds";
            log.warn("{}", words);
            runs.accept(() -> new Outcome(true, words));
            return Optional.empty();
        }
    }

    /** Collectors listen at this path; whoever names the host alone means it. */
    private static String address(URI collector) {
        String path = String.valueOf(collector.getPath());
        String query = collector.getRawQuery() == null ? "" : "?" + collector.getRawQuery();
        return path.isEmpty() || path.equals("/") ? collector.resolve(METRICS) + query : collector.toString();
    }

    @Override
    public void send(Request request) {
        runs.accept(() -> {
            Outcome outcome = post(request);
            if (outcome.isFailed() && !isFailing) {
                log.warn("{}", outcome.words());
            } else if (isFailing && !outcome.isFailed()) {
                log.info("metrics reach {} again", shown(request.getAddress()));
            }
            isFailing = outcome.isFailed();
            return outcome;
        });
    }

    private Outcome post(Request request) {
        String address = shown(request.getAddress());
        try {
            http.send(request);
            return new Outcome(false, "posted this node's metrics to " + address);
        } catch (Exception failed) {
            return new Outcome(
                    true,
                    "metrics cannot be posted to " + address + ", each interval tries again: "
                            + shown(firstLine(failed)) + "; check the collector and metrics.otlp-url");
        }
    }

    private static String shown(@Nullable String text) {
        return Secrets.withoutQuery(String.valueOf(text));
    }

    /** Answers of web servers may be pages. */
    private static String firstLine(Exception failed) {
        String line = String.valueOf(failed.getMessage()).lines().findFirst().orElse("");
        if (line.contains("message header")) { // The JDK quotes the field, which may be a login.
            return MALFORMED;
        }
        return line.substring(0, Math.min(line.length(), LONGEST_REASON));
    }

    /**
     * Sets seconds as the time unit, as in Prometheus, and names the node. All other settings come from the
     * environment.
     */
    private record Config(String url, NodeId node) implements OtlpConfig {
        @Override
        public @Nullable String get(String key) {
            return null;
        }

        @Override
        public Map<String, String> resourceAttributes() {
            Map<String, String> attributes = new HashMap<>(OtlpConfig.super.resourceAttributes());
            attributes.putIfAbsent("service.name", "agora");
            attributes.putIfAbsent("service.instance.id", node.toString());
            return attributes;
        }

        /** Micrometer would log the variable with its login. */
        @Override
        public Map<String, String> headers() {
            try {
                return OtlpConfig.super.headers();
            } catch (InvalidConfigurationException undecodable) {
                log.warn(
                        "metrics are posted without the headers of OTEL_EXPORTER_OTLP_HEADERS: write a % in it as %25");
                return Map.of();
            }
        }

        @Override
        public TimeUnit baseTimeUnit() {
            return TimeUnit.SECONDS;
        }
    }
}
