package dev.agora.core.admin.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.admin.AdminHandler;
import dev.agora.core.admin.AdminMethod;
import dev.agora.core.admin.AdminServer;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.EndedSessions;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.http.HttpServer;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test the administration over real sockets, with the accounts of a real store and commands that answer with their names. */
abstract class OnAdminSite {
    static final String ADMIN = "ada@example.org";
    static final String VIEWER = "vera@example.org";
    static final String NOBODY = "bob@example.org";
    static final String PASSWORD = "a good password";

    final List<String> calls = new CopyOnWriteArrayList<>();
    final HttpClient client = HttpClient.newHttpClient();
    SingleNodeMail node;
    AccessTokens tokens;
    EndedSessions ended;
    SignIn signIn;
    HttpServer server;
    String site;
    volatile ClusterKey key = TestKeys.named("a key of the administration's tests");
    volatile boolean isTailEndless;
    volatile boolean isBlocked;
    volatile Runnable duringVerify = () -> {};

    volatile Duration skipped = Duration.ZERO;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        Stream.of(ADMIN, VIEWER, NOBODY).forEach(address -> node.addAccount(address, PASSWORD));
        node.accounts.edit(ADMIN).setRole(AdminRole.ADMIN);
        node.accounts.edit(VIEWER).setRole(AdminRole.VIEWER);

        tokens = new AccessTokens(
                new SecretSealer(() -> List.of(key), RandomSource.secure()::bytes),
                node.logins,
                () -> Instant.now().plus(skipped));
        Map<String, AdminHandler> handlers = new HashMap<>();
        for (AdminMethod method : AdminMethod.ALL) {
            handlers.put(method.wireName(), _ -> JsonNodeFactory.instance.textNode(method.wireName()));
        }
        handlers.put("x:Account/add", _ -> {
            throw new AdminException("the account exists already");
        });
        handlers.put(
                "x:Coordinator/set",
                _ -> JsonNodeFactory.instance
                        .objectNode()
                        .put("outcome", "rolled back")
                        .set("reasons", JsonNodeFactory.instance.objectNode().put("3", "no plug-in")));
        handlers.put("x:Cluster/verify", _ -> {
            duringVerify.run();
            return JsonNodeFactory.instance.objectNode();
        });
        ended = new EndedSessions(node.store, node.writer, WallClock.system());
        signIn = new SignIn(node.logins, tokens, ended, node.accounts, () -> "test");
        AdminSite service = new AdminSite(
                new HealthService(List::of),
                signIn,
                new AdminApi(
                        node.objects,
                        new AdminServer.Commands(handlers, Map.of(), Map.of()),
                        signIn,
                        (who, method, _, refusal) -> calls.add(who + " " + method
                                + refusal.map(" refused: "::concat).orElse("")),
                        () -> node.log.unapplied > 0),
                (_, events) -> {
                    events.send(JsonNodeFactory.instance.objectNode().put("kind", "StateChanged"));
                    if (isTailEndless) {
                        events.awaitClosed();
                    }
                    return JsonNodeFactory.instance.nullNode();
                },
                _ -> !isBlocked);
        server = new HttpServer(
                new ListenerConfig("admin", new HostPort("127.0.0.1", 0), false, "admin.port", true),
                TlsContextSource.none(),
                new LocalNames("own.example", service),
                ProtocolWatch.none(),
                Sources.system());
        server.start();
        site = "http://127.0.0.1:" + server.boundPort().orElseThrow();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        node.close();
    }

    HttpResponse<String> send(String method, String path, String body, String... fields)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(site + path))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", "application/json");
        if (fields.length > 0) {
            request.headers(fields);
        }
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    /** Sends a request as a page of this site does. */
    HttpResponse<String> api(String cookie, String request) throws IOException, InterruptedException {
        return send("POST", "/api", request, "Cookie", cookie, "Origin", site);
    }

    int sessionStatus(String field, String value) throws IOException, InterruptedException {
        return send("GET", "/session", "", field, value).statusCode();
    }

    /** Signs in as a page of this site does; returns the cookie. */
    String signIn(String name) throws IOException, InterruptedException {
        HttpResponse<String> answer = send(
                "POST", "/session", "{\"name\":\"" + name + "\",\"password\":\"" + PASSWORD + "\"}", "Origin", site);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        String cookie = answer.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie)
                .startsWith("agora-test=")
                .contains("HttpOnly", "Secure", "SameSite=Strict")
                .doesNotContain("Path=");
        return cookie.substring(0, cookie.indexOf(';'));
    }

    static String calling(String method) {
        return "{\"using\":[\"urn:ietf:params:jmap:core\"],\"methodCalls\":[[\"" + method + "\",{},\"0\"]]}";
    }

    static JsonNode response(HttpResponse<String> answer) throws IOException {
        return new ObjectMapper()
                .readTree(answer.body())
                .path("methodResponses")
                .path(0);
    }
}
