package dev.agora.core.certificate.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.acme.AcmeServer.Told;
import dev.agora.core.certificate.acme.Suggestion.Window;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.role.Task;
import dev.agora.core.role.Tenure;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a server says of renewals (RFC 9773), which Debian's pebble does not know yet. */
class AcmeServerTest {
    private final Map<String, String> documents = new ConcurrentHashMap<>();
    private HttpServer http;
    private AcmeConfig settings;
    private AcmeServer server;

    @BeforeEach
    void start() throws IOException {
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.createContext("/", exchange -> {
            String path = exchange.getRequestURI().getPath();
            Optional<String> document = documents.keySet().stream()
                    .filter(path::startsWith)
                    .max(String::compareTo)
                    .map(documents::get);
            byte[] body = document.orElse("").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Retry-After", "7200");
            exchange.sendResponseHeaders(document.isPresent() ? 200 : 404, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        http.start();
        settings = TestAcme.settings(url("/directory"), "mail.example.org");
        server = new AcmeServer(settings);
    }

    @AfterEach
    void stop() {
        server.close();
        http.stop(0);
    }

    private String url(String path) {
        return "http://127.0.0.1:" + http.getAddress().getPort() + path;
    }

    @Test
    void tellsTheWindowAndWhenToAskAgain() throws Exception {
        documents.put(
                "/directory", "{\"newNonce\":\"" + url("/nonce") + "\",\"renewalInfo\":\"" + url("/renewal") + "\"}");
        documents.put(
                "/renewal/",
                "{\"suggestedWindow\":{\"start\":\"2026-01-02T04:00:00Z\",\"end\":\"2026-01-03T04:00:00.5Z\"}}");

        Told told = server.renewal(chain(), AcmeKey.create());

        assertThat(told.window())
                .contains(new Window(Instant.parse("2026-01-02T04:00:00Z"), Instant.parse("2026-01-03T04:00:00.500Z")));
        assertThat(Duration.between(Instant.now(), told.ask().orElseThrow()))
                .isBetween(Duration.ofMinutes(115), Duration.ofMinutes(120));
    }

    @Test
    void tellsNothingWhenTheServerSuggestsNothing() throws Exception {
        documents.put("/directory", "{\"newNonce\":\"" + url("/nonce") + "\"}");

        assertThat(server.renewal(chain(), AcmeKey.create())).isEqualTo(new Told(Optional.empty(), Optional.empty()));
    }

    @Test
    void saysWhichServerDoesNotAnswer() {
        http.stop(0);

        assertThatThrownBy(() -> server.renewal(chain(), AcmeKey.create()))
                .isInstanceOf(AcmeFailure.class)
                .hasMessageStartingWith("127.0.0.1 cannot be reached from this node: it takes no connection");
    }

    @Test
    @Timeout(30)
    void givesUpAnAnswerThatStallsAfterItsHeader() throws AcmeFailure {
        http.createContext("/directory", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
        });

        try (AcmeServer impatient = new AcmeServer(settings, Duration.ofSeconds(1))) {
            assertThatThrownBy(() -> impatient.renewal(chain(), AcmeKey.create()))
                    .isInstanceOf(AcmeFailure.class)
                    .hasMessageEndingWith("its answer did not end within 1 s");
        }
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void givesUpASignedRequestThatStallsAfterItHasFetchedANonce() throws AcmeFailure {
        documents.put(
                "/directory", "{\"newNonce\":\"" + url("/stall") + "\",\"newAccount\":\"" + url("/stall") + "\"}");
        http.createContext("/stall", exchange -> {
            boolean isSigned = exchange.getRequestMethod().equals("POST");
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
            exchange.getResponseHeaders().set("Location", url("/account"));
            exchange.sendResponseHeaders(200, isSigned ? 1000 : -1);
            if (isSigned) {
                exchange.getResponseBody().write('{');
                exchange.getResponseBody().flush();
            }
        });

        try (AcmeServer impatient = new AcmeServer(settings, Duration.ofSeconds(3))) {
            Exception failed = catchException(() -> impatient.login(AcmeKey.create()));

            assertThat(impatient.failure(failed)).hasMessageEndingWith("its answer did not end within 3 s");
        }
    }

    @Test
    void notesAnOrderWhoseAnswerBreaksOff(@TempDir Path folder) {
        http.createContext("/directory", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, 1000);
            exchange.getResponseBody().write('{');
            exchange.getResponseBody().flush();
            exchange.close();
        });

        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AcmeRenewal.Parts parts = TestAcme.parts(node);
            Task task = AcmeRenewal.task(settings, parts);

            assertThatThrownBy(() -> task.work().run(new Tenure(node.writer, command -> command)))
                    .hasMessageContaining("the next order is made after");
            assertThat(parts.memory().outlook().problem()).isPresent();
        }
    }

    @Test
    void namesTheSettingWhenNoAcmeServerAnswers() {
        assertThatThrownBy(() -> server.renewal(chain(), AcmeKey.create()))
                .hasMessageContainingAll(url("/directory"), "404", "acme.directory");
    }

    @Test
    void keepsBothHalvesOfAKey() {
        AcmeKey key = AcmeKey.create();

        assertThat(AcmeKey.parse(key.pem()).pair().getPublic())
                .isEqualTo(key.pair().getPublic());
        assertThat(key.toString()).doesNotContain("PRIVATE");
    }

    @Test
    void waitsForAnOrderAlthoughTheServersClockIsBehind(@TempDir Path folder) throws Exception {
        documents.put(
                "/directory",
                "{\"newNonce\":\"" + url("/slow") + "\",\"newAccount\":\"" + url("/slow") + "\",\"newOrder\":\""
                        + url("/slow") + "\"}");
        AtomicInteger polls = new AtomicInteger();
        http.createContext("/slow", exchange -> {
            boolean isOver = exchange.getRequestURI().getPath().endsWith("order") && polls.incrementAndGet() > 1;
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
            exchange.getResponseHeaders().set("Location", url("/slow/order"));
            exchange.getResponseHeaders().set("Retry-After", "Thu, 01 Jan 2026 00:00:00 GMT");
            boolean hasBody = exchange.getRequestMethod().equals("POST");
            exchange.sendResponseHeaders(200, hasBody ? 0 : -1);
            if (hasBody) {
                exchange.getResponseBody()
                        .write(("{\"status\":\"" + (isOver ? "invalid" : "processing") + "\"}")
                                .getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            Task task = AcmeRenewal.task(settings, TestAcme.parts(node));

            assertThatThrownBy(() -> task.work().run(new Tenure(node.writer, command -> command)))
                    .hasMessageContaining("gave up the order");
        }
    }

    /** A server that has lost its records may call that an internal error, and would do so until the certificate has expired. */
    @Test
    void ordersAnewWhenTheCertificateBeforeIsUnknown(@TempDir Path folder) throws Exception {
        String all = url("/forgetful");
        documents.put(
                "/directory",
                "{\"newNonce\":\"%s\",\"newAccount\":\"%<s\",\"newOrder\":\"%<s\",\"renewalInfo\":\"%<s\"}"
                        .formatted(all));
        List<Boolean> replacing = new CopyOnWriteArrayList<>();
        http.createContext("/forgetful", exchange -> {
            String signed = new ObjectMapper()
                    .readTree(exchange.getRequestBody())
                    .path("payload")
                    .asText();
            String asked = new String(Base64.getUrlDecoder().decode(signed), StandardCharsets.UTF_8);
            boolean fails = asked.contains("replaces");
            if (asked.contains("identifiers")) {
                replacing.add(fails);
            }
            exchange.getResponseHeaders().set("Content-Type", fails ? "application/problem+json" : "application/json");
            exchange.getResponseHeaders().set("Replay-Nonce", "bm9uY2U");
            exchange.getResponseHeaders().set("Location", all);
            boolean hasBody = exchange.getRequestMethod().equals("POST");
            exchange.sendResponseHeaders(fails ? 500 : 200, hasBody ? 0 : -1);
            if (hasBody) {
                String body = "{\"status\":\"invalid\",\"type\":\"urn:ietf:params:acme:error:serverInternal\"}";
                exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
            }
            exchange.close();
        });
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            AcmeRenewal.Parts parts = TestAcme.parts(node);
            KeyedChain before = chain();
            parts.stored().succeeding(before, _ -> false).forEach(node::write);
            var issued = new AcmeState.Issued(
                    url("/directory"), before.fingerprint(), Suggestion.first(before, Instant.now()));
            Setback past = new Setback(1, Instant.EPOCH, Instant.EPOCH, "no answer");
            node.write(parts.memory().store(AcmeState.NONE.succeeded(issued, 0).failed(past, 0)));
            Task task = AcmeRenewal.task(settings, parts);

            assertThatThrownBy(() -> task.work().run(new Tenure(node.writer, command -> command)))
                    .hasMessageContaining("gave up the order");
        }
        assertThat(replacing).containsExactly(true, false);
    }

    private static KeyedChain chain() {
        TlsMaterial made =
                SelfSigned.certificate(List.of("mail.example.org"), WallClock.system(), RandomSource.secure());
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }
}
