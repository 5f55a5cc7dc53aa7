package dev.agora.core.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Health over real sockets. */
final class HealthServiceTest {
    private volatile Optional<String> trouble = Optional.empty();
    private HttpServer server;

    @BeforeEach
    void start() {
        server = new HttpServer(
                new ListenerConfig("test", new HostPort("127.0.0.1", 0), false, "test.port", true),
                TlsContextSource.none(),
                new HealthService(() -> List.of(
                        new HealthCheck("store", true, Optional.empty()),
                        new HealthCheck("clock", false, Optional.of("it is an hour ahead")),
                        new HealthCheck("space", true, trouble))),
                ProtocolWatch.none(),
                Sources.system());
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> ask(String method, String path) throws IOException, InterruptedException {
        URI place = URI.create("http://127.0.0.1:" + server.boundPort().orElseThrow() + path);
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(place)
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void isReadyWhileNothingIsWrongAndSaysWhatIsOtherwise() throws Exception {
        HttpResponse<String> well = ask("GET", "/healthz/ready");
        trouble = Optional.of("the disk is full");
        HttpResponse<String> ill = ask("GET", "/healthz/ready");

        assertThat(well.statusCode()).isEqualTo(200);
        assertThat(well.body())
                .isEqualTo(
                        "{\"ready\":true,\"checks\":[{\"name\":\"store\",\"ok\":true},{\"name\":\"clock\",\"ok\":false,\"reason\":\"it is an hour ahead\"},{\"name\":\"space\",\"ok\":true}]}\n");
        assertThat(ill.statusCode()).isEqualTo(503);
        assertThat(ill.body()).contains("{\"name\":\"space\",\"ok\":false,\"reason\":\"the disk is full\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "space | 200 | the disk is full",
                "store,space | 200 | the disk is full",
                "space&exclude=store | 200 | the disk is full",
                "store | 503 | the disk is full",
                "spcae | 400 | give some of store,clock,space"
            })
    void isReadyInSpiteOfAnExcludedCheckAndStillTellsOfIt(String excluded, int status, String told) throws Exception {
        trouble = Optional.of("the disk is full");

        HttpResponse<String> answer = ask("GET", "/healthz/ready?exclude=" + excluded);

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.body()).contains(told);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /healthz/live, 200",
        "HEAD, /healthz/ready, 200",
        "POST, /healthz/ready, 405",
        "GET, /healthz, 404",
        "GET, /, 404"
    })
    void answersEachRequest(String method, String path, int status) throws Exception {
        assertThat(ask(method, path).statusCode()).isEqualTo(status);
    }

    @Test
    void namesItsMethodsWhenItRefusesOne() throws Exception {
        assertThat(ask("POST", "/healthz/ready").headers().firstValue("Allow")).hasValue("GET, HEAD");
    }
}
