package dev.agora.core.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.config.MetricsConfig.Readers;
import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.http.HttpService;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The path of the metrics over real sockets, beside a service that has all others. */
class MetricsServiceTest {
    private static final HttpService OTHERS = exchange -> {
        exchange.send(404, Map.of(), new byte[0]);
        return HttpBody.IGNORED;
    };

    @ParameterizedTest
    @CsvSource({
        "LOOPBACK, GET, /metrics, 200",
        "EVERYONE, HEAD, /metrics, 200",
        "LOOPBACK, POST, /metrics, 405",
        "NOBODY, GET, /metrics, 404",
        "EVERYONE, GET, /healthz/live, 404"
    })
    void answersEachRequest(Readers readers, String method, String path, int status) throws Exception {
        try (NodeMetrics metrics = NodeMetrics.start(new SampleNode().sources());
                HttpServer server = new HttpServer(
                        new ListenerConfig("test", new HostPort("127.0.0.1", 0), false, "test.port", true),
                        TlsContextSource.none(),
                        new MetricsService(metrics, readers, OTHERS),
                        ProtocolWatch.none(),
                        Sources.system());
                HttpClient client = HttpClient.newHttpClient()) {
            server.start();
            URI place = URI.create("http://127.0.0.1:" + server.boundPort().orElseThrow() + path);

            HttpResponse<String> answer = client.send(
                    HttpRequest.newBuilder(place)
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());

            assertThat(answer.statusCode()).isEqualTo(status);
            if (status == 405) {
                assertThat(answer.headers().firstValue("Allow")).hasValue("GET, HEAD");
            }
            if (status == 200 && method.equals("GET")) {
                assertThat(answer.headers().firstValue("Content-Type"))
                        .hasValueSatisfying(type -> assertThat(type).startsWith("text/plain; version=0.0.4"));
                assertThat(answer.body()).contains("agora_build_info{version=\"0.1.0\"} 1");
            }
        }
    }
}
