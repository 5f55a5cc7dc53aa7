package dev.agora.distribution;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** A JMAP client of one account (RFC 8620), by the JDK's HTTP. Confined to one thread. */
public final class Jmap implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String USING =
            "{\"using\":[\"urn:ietf:params:jmap:core\",\"urn:ietf:params:jmap:mail\",\"urn:ietf:params:jmap:submission\"],\"methodCalls\":";

    private final HttpClient client = HttpClient.newBuilder()
            .sslContext(AnyCertificate.context())
            .followRedirects(HttpClient.Redirect.NORMAL)
            .version(HttpClient.Version.HTTP_1_1)
            .build();
    private final URI server;
    private final String address;
    private final JsonNode session;

    /** Of {@link ProcessCluster#ADDRESS}, on one node. */
    Jmap(NodeProcess node) throws IOException, InterruptedException {
        this(node, ProcessCluster.ADDRESS);
    }

    /** Of any account of a cluster, on one node. */
    public Jmap(NodeProcess node, String address) throws IOException, InterruptedException {
        this(URI.create("https://" + node.site().address() + ":" + node.ports().jmap()), address);
    }

    /** Of an account with {@link ProcessCluster#PASSWORD}, on any server. */
    public Jmap(URI server, String address) throws IOException, InterruptedException {
        this.server = server;
        this.address = address;
        session = JSON.readTree(text(request("/.well-known/jmap").build()));
    }

    /** The id of the account. */
    public String account() {
        return session.path("accounts").fieldNames().next();
    }

    /** Sends one call; its arguments lack the account. Returns the arguments of the answer, whose name must be the call's. */
    public JsonNode call(String method, String arguments) throws IOException, InterruptedException {
        String own = "{\"accountId\":\"" + account() + "\"" + (arguments.isEmpty() ? "" : "," + arguments) + "}";
        JsonNode response = calls("[\"" + method + "\"," + own + ",\"c\"]").path(0);
        if (!response.path(0).asText().equals(method)) {
            throw new IOException(method + " was answered with " + response);
        }
        return response.path(1);
    }

    /** Sends several calls, each as JSON, and returns their responses. */
    public JsonNode calls(String calls) throws IOException, InterruptedException {
        return response(calls).path("methodResponses");
    }

    /** The state of the account's mail, which Agora counts upwards; empty when the node has none to show, or says that it may be old. */
    public OptionalLong emailState() throws IOException, InterruptedException {
        JsonNode response = response("[\"Email/get\",{\"accountId\":\"" + account() + "\",\"ids\":[]},\"c\"]");
        JsonNode state = response.at("/methodResponses/0/1/state");
        return response.has("mayBeOldSince") || state.isMissingNode()
                ? OptionalLong.empty()
                : OptionalLong.of(state.asLong());
    }

    private JsonNode response(String calls) throws IOException, InterruptedException {
        return post(USING + "[" + calls + "]}");
    }

    /** Sends a whole request, and returns the response. */
    public JsonNode post(String json) throws IOException, InterruptedException {
        String answer = text(request(session.path("apiUrl").asText())
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json, StandardCharsets.UTF_8))
                .build());
        return JSON.readTree(answer);
    }

    /** Listens for changes; the first lines have come when this returns. */
    public Events events() throws IOException, InterruptedException {
        return events("");
    }

    /** The same behind what an earlier stream, of whatever node, told last with {@code id: MARK}. */
    public Events events(String mark) throws IOException, InterruptedException {
        HttpResponse<Stream<String>> response = client.send(
                request("/jmap/eventsource/?types=*&closeafter=no&ping=0")
                        .header("Last-Event-ID", mark)
                        .build(),
                HttpResponse.BodyHandlers.ofLines());
        if (response.statusCode() != 200) {
            throw new IOException("event source: status " + response.statusCode());
        }
        return new Events(response.body().iterator());
    }

    /** Makes a push subscription (RFC 8620 §7.2) that posts word of mail to an address, and verifies it by the greeting that comes there for its id. */
    public void subscribe(String address, Function<String, JsonNode> greetings)
            throws IOException, InterruptedException {
        JsonNode made = call(
                "PushSubscription/set",
                "\"create\":{\"p\":{\"deviceClientId\":\"device\",\"url\":\"" + address + "\",\"types\":[\"Email\"]}}");
        String id = made.path("created").path("p").path("id").asText();
        JsonNode greeting = greetings.apply(id);
        JsonNode told = call(
                "PushSubscription/set",
                "\"update\":{\"" + id + "\":{\"verificationCode\":\""
                        + greeting.path("verificationCode").asText() + "\"}}");
        if (!told.path("updated").has(id)) {
            throw new IOException("the subscription was not verified: " + told);
        }
    }

    /** A stream of changes. */
    public record Events(Iterator<String> lines) {
        /** Waits for the next change. */
        public JsonNode next() throws IOException {
            return JSON.readTree(CompletableFuture.supplyAsync(this::data)
                    .orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .join());
        }

        private String data() {
            while (lines.hasNext()) {
                String line = lines.next();
                if (line.startsWith("data: ")) {
                    return line.substring("data: ".length());
                }
            }
            throw new IllegalStateException("the event source ended");
        }
    }

    private HttpRequest.Builder request(String place) {
        String login = address + ":" + ProcessCluster.PASSWORD;
        return HttpRequest.newBuilder(server.resolve(place))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8)))
                .timeout(LIMIT);
    }

    private String text(HttpRequest request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) {
            throw new IOException(request.uri() + ": status " + response.statusCode() + ", " + response.body());
        }
        return response.body();
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
