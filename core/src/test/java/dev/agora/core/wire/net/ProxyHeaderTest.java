package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.security.AddressRanges;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The PROXY protocol over real sockets, to a server that greets each client with its address. */
final class ProxyHeaderTest {
    private static final String BALANCER = "127.0.0.9";
    private static final String SIGNATURE = "0d0a0d0a000d0a515549540a";

    private final List<Socket> sockets = new ArrayList<>();
    private TcpServer server;

    @BeforeEach
    void start() {
        TlsContextSource tls = TestTls.server();
        HostPort any = new HostPort("127.0.0.1", 0);
        Duration minute = Duration.ofMinutes(1);
        server = new TcpServer(
                "test",
                List.of(
                        new ListenerConfig("plain", any, false, "test.port", true),
                        new ListenerConfig("tls", any, true, "test.tls-port", true)),
                new NetLimits(100, 4096, 1 << 20, minute, minute, 1),
                tls,
                Echo::new,
                "full\n",
                Ticker.system());
        server.behind(AddressRanges.parse(List.of(BALANCER)), "proxy.test-ips");
        server.start();
    }

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "TCP4 192.0.2.7 192.0.2.1 4711 143, 192.0.2.7",
        "TCP6 2001:db8::7 2001:db8::1 4711 143, 2001:db8:0:0:0:0:0:7",
        "UNKNOWN, 127.0.0.9",
        "TCP4 127.0.0.1 127.0.0.1 4711 143, 127.0.0.9",
    })
    void takesTheClientFromVersionOne(String header, String client) throws IOException {
        assertThat(line(connect(BALANCER, "plain", "PROXY " + header + "\r\n"))).isEqualTo(client + " in clear");
    }

    @ParameterizedTest
    @CsvSource({
        "2111000c c0000207 c0000201 1267 008f, 192.0.2.7 in clear",
        "21110014 c0000207 c0000201 1267 008f 200005 01 00000000, 192.0.2.7 secure",
        "21110014 c0000207 c0000201 1267 008f 200005 00 00000000, 192.0.2.7 in clear",
        "21210024 00000000000000000000ffffc0000207 00000000000000000000ffffc0000201 1267 008f, 192.0.2.7 in clear",
        "20000000, 127.0.0.9 in clear",
    })
    void takesTheClientAndItsTlsFromVersionTwo(String header, String greeting) throws IOException {
        byte[] bytes = HexFormat.of().parseHex(SIGNATURE + header.replace(" ", ""));

        assertThat(line(connect(BALANCER, "plain", new String(bytes, StandardCharsets.ISO_8859_1))))
                .isEqualTo(greeting);
    }

    @Test
    void passesOnWhatComesWithTheHeaderAndAfterIt() throws IOException {
        Socket client = connect(BALANCER, "plain", header("192.0.2.7") + "one\n");

        assertThat(List.of(line(client), line(client))).containsExactly("192.0.2.7 in clear", "one");
        client.getOutputStream().write("two\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(line(client)).isEqualTo("two");
    }

    @Test
    void beginsTlsAfterTheHeader() throws Exception {
        Socket plain = connect(BALANCER, "tls", header("192.0.2.7"));

        try (Socket client = TestTls.client(plain)) {
            assertThat(line(client)).isEqualTo("192.0.2.7 secure");
        }
    }

    @Test
    void believesNobodyButTheBalancer() throws IOException {
        Socket client = connect("127.0.0.8", "plain", "one\n" + header("192.0.2.7"));

        assertThat(List.of(line(client), line(client))).containsExactly("127.0.0.8 in clear", "one");
        assertThat(server.trouble()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"plain, 1", "plain, 2", "tls, 1", "tls, 2"})
    void closesTheConnectionOfAnUnlistedBalancerAndNamesIt(String listener, int version) throws IOException {
        byte[] second = HexFormat.of().parseHex(SIGNATURE + "20000000");
        String header = version == 1 ? header("192.0.2.7") : new String(second, StandardCharsets.ISO_8859_1);

        byte[] answer = connect("127.0.0.8", listener, header).getInputStream().readAllBytes();

        assertThat(new String(answer, StandardCharsets.ISO_8859_1)).isIn("", "127.0.0.8 in clear\n");
        assertThat(server.trouble().orElse("")).contains("127.0.0.8", " to " + listener, "proxy.test-ips");
    }

    @Test
    void takesNoAddressForABalancerThatBringsOrdinaryClientsToo() throws IOException {
        byte[] _ = connect("127.0.0.8", "plain", header("192.0.2.7"))
                .getInputStream()
                .readAllBytes();
        Socket client = connect("127.0.0.8", "plain", "one\n");

        assertThat(List.of(line(client), line(client))).endsWith("one");
        assertThat(server.trouble()).isEmpty();
    }

    @Test
    void takesTheWordProxyForNoHeader() throws IOException {
        Socket client = connect("127.0.0.8", "plain", "PROXY NOOP\n");

        assertThat(List.of(line(client), line(client))).containsExactly("127.0.0.8 in clear", "PROXY NOOP");
    }

    @Test
    void readsNoLineOfATlsHandshakeOnAPlainPort() throws IOException {
        Socket client = connect("127.0.0.8", "plain", "\026\003\001random\nbytes\n");

        assertThat(client.getInputStream()).asString(StandardCharsets.US_ASCII).doesNotContain("random", "bytes");
    }

    @Test
    void readsNoLineOfSuchAHandshakeBehindABalancerEither() throws IOException {
        Socket client = connect(BALANCER, "plain", header("192.0.2.7") + "\026\003\001random\nbytes\n");

        assertThat(client.getInputStream()).asString(StandardCharsets.US_ASCII).doesNotContain("random", "bytes");
    }

    @Test
    void tellsAClientOfPlainHttpThatThePortSpeaksTls() throws IOException {
        Socket client = connect("127.0.0.8", "tls", "GET / HTTP/1.1\r\nHost: mail\r\n\r\n");

        assertThat(client.getInputStream())
                .asString(StandardCharsets.US_ASCII)
                .startsWith("HTTP/1.1 400")
                .contains("https://");
        assertThat(server.trouble()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a LOGIN ada secret\r\n", "PROXY TCP4 localhost 192.0.2.1 4711 143\r\n", "PROXY TCP4 192."})
    void closesABalancersConnectionThatHasNoHeader(String sent) throws IOException {
        assertThat(connect(BALANCER, "plain", sent).getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void blocksTheClientAndNotTheBalancer() throws IOException {
        Socket guesser = connect(BALANCER, "plain", header("192.0.2.7"));
        assertThat(line(guesser)).isNotEmpty();

        server.admit(peer -> !peer.getHostAddress().equals("192.0.2.7"));
        server.expel();

        assertThat(line(guesser)).isEmpty();
        assertThat(line(connect(BALANCER, "plain", header("192.0.2.7")))).isEmpty();
        assertThat(line(connect(BALANCER, "plain", header("192.0.2.8")))).isEqualTo("192.0.2.8 in clear");
    }

    @Test
    void limitsTheConnectionsOfEachClient() throws IOException {
        for (int open = 0; open < 64; open++) {
            assertThat(line(connect(BALANCER, "plain", header("192.0.2.7")))).isEqualTo("192.0.2.7 in clear");
        }

        assertThat(line(connect(BALANCER, "plain", header("192.0.2.7")))).isEqualTo("full");
        assertThat(line(connect(BALANCER, "plain", header("192.0.2.8")))).isEqualTo("192.0.2.8 in clear");
    }

    private static String header(String client) {
        return "PROXY TCP4 " + client + " 192.0.2.1 4711 143\r\n";
    }

    private Socket connect(String from, String listener, String sent) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(),
                server.boundPort(listener).orElseThrow(),
                InetAddress.ofLiteral(from),
                0);
        sockets.add(socket);
        socket.setSoTimeout(30_000);
        socket.getOutputStream().write(sent.getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    /** The next line; empty when the connection is closed. */
    private static String line(Socket socket) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = socket.getInputStream().read();
                next >= 0 && next != '\n';
                next = socket.getInputStream().read()) {
            line.append((char) next);
        }
        return line.toString();
    }
}
