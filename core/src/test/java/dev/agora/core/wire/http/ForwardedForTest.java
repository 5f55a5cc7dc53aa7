package dev.agora.core.wire.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Sources;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests of an HTTP proxy, to a service that answers with the client's address. */
final class ForwardedForTest {
    private static final String PROXY = "127.0.0.9";
    private static final String LAST = "GET / HTTP/1.0\r\n\r\n";

    private final List<String> broken = new CopyOnWriteArrayList<>();
    private final HttpServer server = new HttpServer(
            new ListenerConfig("test", new HostPort("127.0.0.1", 0), false, "test.port", true),
            TlsContextSource.none(),
            ForwardedForTest::answer,
            peer -> broken.add(peer.getHostAddress()),
            Sources.system());

    @BeforeEach
    void start() {
        server.behindHttp(AddressRanges.parse(List.of(PROXY, "10.0.0.0/8")));
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "192.0.2.7 | 192.0.2.7",
                "2001:db8::7 | 2001:db8:0:0:0:0:0:7",
                "192.0.2.7:51234 | 192.0.2.7",
                "[2001:db8::7]:51234, 10.0.0.1:443 | 2001:db8:0:0:0:0:0:7",
                "198.51.100.1, 192.0.2.7 | 192.0.2.7",
                "198.51.100.1, 192.0.2.7, 10.0.0.1 | 192.0.2.7",
                "'198.51.100.1\r\nX-Forwarded-For: 192.0.2.7' | 192.0.2.7",
                "198.51.100.1, localhost | 127.0.0.9",
                "198.51.100.1, 127.0.0.1 | 127.0.0.9",
            })
    void takesTheLastAddressThatIsNoProxy(String field, String client) throws IOException {
        assertThat(talk(PROXY, request("/", field) + LAST)).containsSubsequence("<" + client + ">", "<" + PROXY + ">");
    }

    @Test
    void believesAProxyOnThisMachineInBothFamilies() throws IOException {
        server.behindHttp(AddressRanges.parse(List.of("::1")));

        assertThat(talk("127.0.0.1", request("/", "192.0.2.7") + LAST)).contains("<192.0.2.7>");
    }

    @Test
    void believesNobodyButTheProxies() throws IOException {
        assertThat(talk("127.0.0.8", request("/", "192.0.2.7") + LAST))
                .doesNotContain("192.0.2.7")
                .contains("<127.0.0.8>");
    }

    @Test
    void refusesABlockedClientAndServesTheOthers() throws IOException {
        server.admit(peer -> !peer.getHostAddress().equals("192.0.2.7"));

        assertThat(talk(PROXY, request("/", "192.0.2.8") + request("/", "192.0.2.7")))
                .containsSubsequence("<192.0.2.8>", "403 Forbidden", "your address is blocked");
    }

    @Test
    void cutsTheStreamOfAClientThatIsBlockedLater() throws IOException {
        try (Socket stream = connect(PROXY, request("/stream", "192.0.2.7"))) {
            assertThat(stream.getInputStream().read()).isEqualTo('H');

            server.admit(peer -> !peer.getHostAddress().equals("192.0.2.7"));
            server.expel();

            assertThat(stream.getInputStream().readAllBytes())
                    .asString(StandardCharsets.UTF_8)
                    .endsWith("\r\n\r\n");
        }
    }

    @Test
    void blamesNoEarlierClientForABrokenRequest() throws IOException {
        assertThat(talk(PROXY, request("/", "192.0.2.7") + "nonsense\r\n\r\n")).contains("400 Bad Request");

        assertThat(broken).containsExactly(PROXY);
    }

    private static HttpBody answer(HttpExchange exchange) {
        if (exchange.request().path().equals("/stream")) {
            exchange.begin(200, Map.of(), OptionalLong.empty());
        } else {
            exchange.send(
                    200, Map.of(), ("<" + exchange.peer().getHostAddress() + ">").getBytes(StandardCharsets.UTF_8));
        }
        return HttpBody.IGNORED;
    }

    private static String request(String path, String forwardedFor) {
        return "GET " + path + " HTTP/1.1\r\nHost: x\r\nX-Forwarded-For: " + forwardedFor + "\r\n\r\n";
    }

    private String talk(String from, String sent) throws IOException {
        try (Socket socket = connect(from, sent)) {
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private Socket connect(String from, String sent) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort().orElseThrow(), InetAddress.ofLiteral(from), 0);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.UTF_8));
        return socket;
    }
}
