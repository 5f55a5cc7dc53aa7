package dev.agora.core.wire.jmap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.runtime.Room;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.wire.jmap.call.Json;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** JMAP over WebSocket (RFC 8887) with the JDK's client, which knows who it is by the URL alone. */
final class JmapSocketTest extends OnJmapNode {
    private static final String SOCKET_URL = "/capabilities/urn:ietf:params:jmap:websocket/url";

    private final HttpClient client = HttpClient.newHttpClient();
    private final Words words = new Words();

    @AfterEach
    void stop() {
        client.shutdownNow();
    }

    /** What the server says, the end of the connection as {@code closed CODE}. */
    private static final class Words implements WebSocket.Listener {
        private final BlockingQueue<String> said = new LinkedBlockingQueue<>();
        private final StringBuilder begun = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean isLast) {
            begun.append(text);
            if (isLast) {
                said.add(begun.toString());
                begun.setLength(0);
            }
            socket.request(1);
            return CompletableFuture.completedStage(null);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            said.add("closed " + status);
            return CompletableFuture.completedStage(null);
        }

        private String next() throws InterruptedException {
            return String.valueOf(said.poll(60, TimeUnit.SECONDS));
        }

        private JsonNode message() throws InterruptedException, IOException {
            return Json.read(next().getBytes(StandardCharsets.UTF_8));
        }
    }

    private String url(String pointer) throws IOException {
        HttpResponse<byte[]> session =
                node.send(node.request("/jmap/session"), HttpResponse.BodyHandlers.ofByteArray());
        return Json.read(session.body()).at(pointer).asText();
    }

    private WebSocket open() throws IOException {
        return open(client.newWebSocketBuilder(), url(SOCKET_URL));
    }

    private WebSocket open(WebSocket.Builder builder, String url) {
        return builder.subprotocols("jmap")
                .buildAsync(URI.create(url.replace("wss:", "ws:")), words)
                .join();
    }

    /** A client has one message under way at a time. */
    private static void say(WebSocket socket, String text) {
        socket.sendText(text, true).join();
    }

    private static String request(String id, String calls) {
        return "{\"@type\":\"Request\",\"id\":\"" + id
                + "\",\"using\":[\"urn:ietf:params:jmap:core\",\"urn:ietf:params:jmap:mail\"],\"methodCalls\":[" + calls
                + "]}";
    }

    private static String create(String mailbox) {
        return "[\"Mailbox/set\",{\"accountId\":\"a1\",\"create\":{\"x\":{\"name\":\"" + mailbox + "\"}}},\"0\"]";
    }

    /** The clock stands one second before the token's end, so the handshake is never too late. */
    @Test
    void endsWithTheTokenThatOpenedIt() throws IOException, InterruptedException {
        node.tokenClock = () -> Instant.EPOCH;
        String url = url(SOCKET_URL);
        node.tokenClock = () -> Instant.EPOCH.plus(Duration.ofDays(1)).minusSeconds(1);

        var _ = open(client.newWebSocketBuilder(), url);

        assertThat(words.next()).isEqualTo("closed 1008");
    }

    @Test
    void answersRequestsAndSaysWhichOneIsWrong() throws IOException, InterruptedException {
        WebSocket socket = open();
        String text = "ä".repeat(70_000);

        say(socket, request("R1", "[\"Core/echo\",{\"text\":\"" + text + "\"},\"0\"]"));
        JsonNode response = words.message();
        say(socket, "{\"@type\":\"Request\",\"id\":\"R2\",\"using\":[\"none\"],\"methodCalls\":[]}");
        JsonNode wrong = words.message();
        say(socket, "{");
        JsonNode broken = words.message();

        assertThat(response.path("@type").asText()).isEqualTo("Response");
        assertThat(response.path("requestId").asText()).isEqualTo("R1");
        assertThat(response.at("/methodResponses/0/1/text").asText()).isEqualTo(text);
        assertThat(response.path("sessionState").asText()).isNotEmpty();
        assertThat(wrong.path("@type").asText()).isEqualTo("RequestError");
        assertThat(wrong.path("requestId").asText()).isEqualTo("R2");
        assertThat(wrong.path("type").asText()).endsWith(":unknownCapability");
        assertThat(broken.path("type").asText()).endsWith(":notJSON");
        assertThat(broken.has("requestId")).isFalse();
    }

    @Test
    void tellsOfChangesWhileTheClientWantsThemAndOfThoseItMissed() throws IOException, InterruptedException {
        WebSocket socket = open();
        say(socket, "{\"@type\":\"WebSocketPushEnable\",\"dataTypes\":[\"Mailbox\"]}");
        say(socket, request("R1", create("One")));
        JsonNode first = words.message();
        JsonNode second = words.message();
        JsonNode change = first.path("@type").asText().equals("StateChange") ? first : second;
        say(socket, "{\"@type\":\"WebSocketPushDisable\"}");
        say(socket, request("R2", create("Two")));
        JsonNode alone = words.message();
        say(
                socket,
                "{\"@type\":\"WebSocketPushEnable\",\"dataTypes\":null,\"pushState\":\""
                        + change.path("pushState").asText() + "\"}");
        JsonNode missed = words.message();

        assertThat(change.at("/changed/a1/Mailbox").asText()).isNotEmpty();
        assertThat(change.at("/changed/a1/Email").isMissingNode()).isTrue();
        assertThat(alone.path("@type").asText()).isEqualTo("Response");
        assertThat(missed.path("@type").asText()).isEqualTo("StateChange");
        assertThat(missed.at("/changed/a1/Mailbox").asText())
                .isNotEmpty()
                .isNotEqualTo(change.at("/changed/a1/Mailbox").asText());
    }

    @Test
    void endsWithAReasonWhatIsNoJmap() throws IOException, InterruptedException {
        var _ = open().sendBinary(ByteBuffer.wrap(new byte[] {1}), true);
        assertThat(words.next()).isEqualTo("closed 1003");

        say(open(), "x".repeat(JmapLimits.MOST_REQUEST_OCTETS + 1));
        assertThat(words.next()).isEqualTo("closed 1009");

        var _ = open().sendClose(WebSocket.NORMAL_CLOSURE, "bye");
        assertThat(words.next()).isEqualTo("closed 1000");
    }

    @Test
    void endsTheSessionOfAClientThatGoesWithinAText() throws IOException {
        WebSocket socket = open();
        socket.sendText("{\"@type\":", false).join();
        await().until(() -> node.sessions.count() == 1);

        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();

        await().until(() -> node.sessions.count() == 0);
    }

    @Test
    void keepsNoSessionOfAStreamThatCannotBegin() throws IOException {
        node.failsNewSessions = true;

        HttpResponse<String> refusal =
                node.send(node.request("/jmap/eventsource?types=*"), HttpResponse.BodyHandlers.ofString());

        assertThat(refusal.statusCode()).isEqualTo(503);
        await().until(() -> node.sessions.count() == 0);
    }

    @Test
    void refusesWhatIsNoHandshakeAndWhomItDoesNotKnow() throws IOException {
        HttpResponse<String> plain = node.send(node.request("/jmap/ws"), HttpResponse.BodyHandlers.ofString());
        String old = node.tokens.issue(node.account, "first", AccessTokens.Use.SOCKET, Duration.ofSeconds(-1));
        String revoked = node.tokens.issue(node.account, "second", AccessTokens.Use.SOCKET, Duration.ofDays(1));
        String other = node.tokens.issue(node.account, "first", AccessTokens.Use.PROGRAM, Duration.ofDays(1));

        assertThat(plain.statusCode()).isEqualTo(426);
        assertThat(plain.headers().firstValue("Upgrade")).contains("websocket");
        for (String token : new String[] {old, revoked, other, "nonsense", "%"}) {
            assertThat(status(token)).as(token).isEqualTo(401);
        }
    }

    private int status(String token) throws IOException {
        URI url = URI.create("http://127.0.0.1:" + node.port() + "/jmap/ws?access_token=" + token.replace("%", "%25"));
        return node.send(HttpRequest.newBuilder(url), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    @Test
    void refusesTheTokenOfTheEventSource() throws IOException {
        assertThat(status(url("/eventSourceUrl").replaceFirst(".*access_token=", "")))
                .isEqualTo(401);
    }

    @Test
    void refusesThePasswordThatABrowserAddsForAnotherPage() throws IOException {
        String password =
                node.request("/").build().headers().firstValue("Authorization").orElseThrow();
        Function<String, WebSocket.Builder> page = origin ->
                client.newWebSocketBuilder().header("Authorization", password).header("Origin", origin);
        String bare = url(SOCKET_URL).replaceFirst("\\?.*", "");

        assertThatThrownBy(() -> open(page.apply("https://blog.example.org"), bare))
                .hasCauseInstanceOf(WebSocketHandshakeException.class);
        assertThat(open(page.apply("https://blog.example.org"), url(SOCKET_URL)).getSubprotocol())
                .isEqualTo("jmap");
        assertThat(open(page.apply("https://127.0.0.1:" + node.port()), bare).getSubprotocol())
                .isEqualTo("jmap");
    }

    @Test
    void knowsAProgramByItsToken() throws IOException {
        String token = node.tokens.issue(node.account, "first", AccessTokens.Use.PROGRAM, Duration.ofDays(1));
        URI url = URI.create("http://127.0.0.1:" + node.port() + "/jmap/session");

        HttpResponse<String> session = node.send(
                HttpRequest.newBuilder(url).header("Authorization", "Bearer " + token),
                HttpResponse.BodyHandlers.ofString());

        assertThat(session.body()).contains("\"username\":\"anna@example.org\"");
    }

    @Test
    void endsWithTheKeyOfItsToken() throws IOException, InterruptedException {
        WebSocket socket = open();
        node.tokenKey = TestKeys.named("the next key of JMAP's tests");

        say(socket, request("1", create("Stolen")));

        assertThat(words.next()).isEqualTo("closed 1008");
        assertThat(node.node.mail.mailbox(node.account, "Stolen")).isEmpty();
    }

    /** A text that ends the socket and the beginning of another one come in one piece, which the JDK's client cannot send. */
    @Test
    void keepsNoRoomForFragmentsBehindItsEnd() throws IOException {
        URI url = URI.create(url(SOCKET_URL));
        long before = Room.USERS.taken();
        try (Socket socket = new Socket("127.0.0.1", node.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(("GET " + url.getRawPath() + "?" + url.getRawQuery() + " HTTP/1.1\r\nHost: "
                                    + url.getAuthority()
                                    + "\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Protocol: jmap\r\n"
                                    + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 101");
            node.tokenKey = TestKeys.named("the next key of JMAP's tests");

            socket.getOutputStream()
                    .write(HexFormat.of().parseHex("8182000000007b7d" + "018000000000" + "008000000000".repeat(150)));
            socket.getInputStream().readAllBytes();
        }

        await().during(Duration.ofMillis(300)).until(() -> Room.USERS.taken() <= before);
    }

    @Test
    void endsAnEventSourceWithTheKeyOfItsTokenToo() throws IOException, InterruptedException {
        String url = url("/eventSourceUrl")
                .replace("https:", "http:")
                .replace("{types}", "*")
                .replaceAll("\\{\\w+}", "0");
        var stream = client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);
        node.tokenKey = TestKeys.named("the next key of JMAP's tests");

        node.append("Subject: secret\r\n\r\n");

        assertThat(CompletableFuture.supplyAsync(stream.body()::toList))
                .succeedsWithin(Duration.ofSeconds(30))
                .asString()
                .doesNotContain("state");
    }

    @Test
    void endsSuchAnEventSourceAtAPingWithoutAChange() throws IOException, InterruptedException {
        String url = url("/eventSourceUrl").replace("https:", "http:").replaceAll("\\{\\w+}", "1");
        var stream = client.send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);

        node.tokenKey = TestKeys.named("the next key of JMAP's tests");

        assertThat(CompletableFuture.supplyAsync(stream.body()::toList)).succeedsWithin(Duration.ofSeconds(30));
    }

    @Test
    void givesNoUrlThatOutlivesTheToken() throws IOException {
        node.tokenClock = () -> Instant.EPOCH;
        String token = node.tokens.issue(node.account, "first", AccessTokens.Use.PROGRAM, Duration.ofMinutes(1));

        HttpResponse<byte[]> session = node.send(
                node.request("/jmap/session").setHeader("Authorization", "Bearer " + token),
                HttpResponse.BodyHandlers.ofByteArray());

        String linked = Json.read(session.body()).at(SOCKET_URL).asText().split("=", 2)[1];
        assertThat(node.tokens.validity(linked, AccessTokens.Use.SOCKET)).hasMinutes(1);
    }

    @Test
    void countsEachFragmentOfAnUnfinishedText() throws IOException, InterruptedException {
        WebSocket socket = open();
        for (int fragment = 0; fragment < 1000; fragment++) {
            socket.sendText(" ", false).join();
        }

        await().atMost(Duration.ofMinutes(1)).until(() -> Room.USERS.taken() > 200_000);

        say(socket, request("R1", ""));
        assertThat(words.message().path("requestId").asText()).isEqualTo("R1");
    }
}
