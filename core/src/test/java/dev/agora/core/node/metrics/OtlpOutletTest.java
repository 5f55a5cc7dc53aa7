package dev.agora.core.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.agora.core.store.row.StoredTask.Outcome;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Metrics as an OpenTelemetry collector gets them. */
class OtlpOutletTest {
    private final BlockingQueue<String> posts = new LinkedBlockingQueue<>();
    private final List<Outcome> outcomes = new CopyOnWriteArrayList<>();
    private HttpServer collector;

    @BeforeEach
    void listen() throws IOException {
        collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            posts.add(exchange.getRequestURI() + " " + new String(body, StandardCharsets.ISO_8859_1));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        collector.start();
    }

    @AfterEach
    void stop() {
        collector.stop(0);
    }

    @Test
    void postsAllMetersOfTheNodeWhenItStops() {
        URI address = URI.create("http://127.0.0.1:" + collector.getAddress().getPort());
        MeterRegistry outlet = open(address);

        new Meters(new SampleNode().sources(), List.of(outlet)).close();

        assertThat(posts)
                .singleElement()
                .asString()
                .startsWith("/v1/metrics ")
                .contains(
                        "service.instance.id",
                        "agora_raft_term",
                        "agora_deliveries_total",
                        "jvm_memory_used".replace('_', '.'));
    }

    @Test
    void sendsTheQueryOfAnAddressWithoutAPath() {
        URI address = URI.create("http://127.0.0.1:" + collector.getAddress().getPort() + "?token=a%20b");

        new Meters(new SampleNode().sources(), List.of(open(address))).close();

        assertThat(posts).singleElement().asString().startsWith("/v1/metrics?token=a%20b ");
        assertThat(outcomes).singleElement().extracting(Outcome::isFailed).isEqualTo(false);
    }

    @Test
    void tellsOfACollectorThatRefusesWithoutItsToken() {
        collector.createContext("/closed", exchange -> {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(403, -1);
            exchange.close();
        });
        URI address = URI.create("http://127.0.0.1:" + collector.getAddress().getPort() + "/closed?token=secret");

        new Meters(new SampleNode().sources(), List.of(open(address))).close();

        assertThat(outcomes).singleElement().satisfies(outcome -> {
            assertThat(outcome.isFailed()).isTrue();
            assertThat(outcome.words()).contains("403", "metrics.otlp-url").doesNotContain("secret");
        });
    }

    @Test
    void tellsOfAVariableThatIsNotUnderstood() throws IOException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder node = new ProcessBuilder(java, Opening.class.getName()).redirectErrorStream(true);
        node.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        node.environment().put("OTEL_METRIC_EXPORT_INTERVAL", "30s");

        assertThat(node.start().getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("failed: no metrics are posted", "\"30s\"", "counts milliseconds");
    }

    /** A process of its own, for no other has another environment. */
    static final class Opening {
        private Opening() {}

        static void main() {
            var _ = OtlpOutlet.open(URI.create("http://127.0.0.1:1"), SampleNode.SELF, post -> {
                Outcome outcome = post.get();
                IO.println((outcome.isFailed() ? "failed: " : "done: ") + outcome.words());
            });
        }
    }

    private MeterRegistry open(URI address) {
        return OtlpOutlet.open(address, SampleNode.SELF, post -> outcomes.add(post.get()))
                .orElseThrow();
    }
}
