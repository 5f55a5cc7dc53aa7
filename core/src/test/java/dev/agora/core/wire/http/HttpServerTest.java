package dev.agora.core.wire.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wire.net.ListenerConfig;
import dev.agora.core.wire.net.TlsContextSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP over real sockets, to a service that answers with the method, the path and the body. */
final class HttpServerTest {
    private final AtomicInteger broken = new AtomicInteger();
    private final AtomicInteger aborted = new AtomicInteger();
    private HttpServer server;

    @BeforeEach
    void start() {
        server = new HttpServer(
                new ListenerConfig("test", new HostPort("127.0.0.1", 0), false, "test.port", true),
                TlsContextSource.none(),
                this::echo,
                peer -> broken.incrementAndGet(),
                new Sources(() -> Instant.parse("2027-01-03T04:05:06Z"), Ticker.system(), RandomSource.secure()));
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpBody echo(HttpExchange exchange) {
        HttpRequest request = exchange.request();
        switch (request.path()) {
            case "/early" -> exchange.send(403, Map.of(), "no".getBytes(StandardCharsets.UTF_8));
            case "/conflict" -> exchange.send(409, Map.of(), new byte[0]);
            case "/fault" -> throw new IllegalStateException("a fault of the service");
            case "/pieces" -> {
                exchange.begin(200, Map.of("X-Given", "a\r\nb: c"), OptionalLong.empty());
                exchange.write(ByteBuffer.wrap("one".getBytes(StandardCharsets.UTF_8)));
                exchange.write(ByteBuffer.wrap("two!".getBytes(StandardCharsets.UTF_8)));
                exchange.end();
            }
            case "/stream" -> {
                exchange.begin(200, HttpExchange.EVENT_STREAM, OptionalLong.empty());
                exchange.post(exchange::end);
            }
            case "/full-disk" -> {
                return new Failing(aborted);
            }
            default -> {
                return new Echo(exchange, new ByteArrayOutputStream());
            }
        }
        return HttpBody.IGNORED;
    }

    /** Answers with what was asked. */
    private record Echo(HttpExchange exchange, ByteArrayOutputStream body) implements HttpBody {
        @Override
        public void data(ByteBuffer piece) {
            while (piece.hasRemaining()) {
                body.write(piece.get());
            }
        }

        @Override
        public void end() {
            String head = exchange.request().method() + " " + exchange.request().path() + " "
                    + exchange.request().parameter("q") + ":";
            exchange.send(200, Map.of(), (head + body).getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Cannot take what comes. */
    private record Failing(AtomicInteger aborts) implements HttpBody {
        @Override
        public void data(ByteBuffer piece) {
            throw new IllegalStateException("no space");
        }

        @Override
        public void end() {
            throw new IllegalStateException("not after a failure");
        }

        @Override
        public void aborted() {
            aborts.incrementAndGet();
        }
    }

    /** What comes back when the client sends {@code text} and then nothing more. */
    private String talk(String text) throws IOException {
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), server.boundPort().orElseThrow())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void givesAConflictItsReasonPhrase() throws IOException {
        assertThat(talk("GET /conflict HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 409 Conflict\r\n");
    }

    @Test
    void answersRequestsInTheOrderInWhichTheyCome() throws IOException {
        String answers = talk(
                "GET /a?q=%C3%A4+b HTTP/1.1\r\nHost: x\r\n\r\n"
                        + "POST /b HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nhello"
                        + "POST /c HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\nConnection: close\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n");

        assertThat(answers)
                .containsSubsequence("200 OK", "GET /a ä b:", "200 OK", "POST /b :hello", "close", "POST /c :abcde");
    }

    @Test
    void sendsAnswersOfUnknownLengthInChunksAndLetsNobodyAddFields() throws IOException {
        assertThat(talk("GET /pieces HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .contains("Transfer-Encoding: chunked\r\n", "X-Given: a  b: c\r\n")
                .endsWith("\r\n\r\n3\r\none\r\n4\r\ntwo!\r\n0\r\n\r\n");
        assertThat(talk("GET /pieces HTTP/1.0\r\n\r\n"))
                .doesNotContain("chunked")
                .endsWith("\r\n\r\nonetwo!");
    }

    @Test
    void leavesOutTheBodyOfAnAnswerToHead() throws IOException {
        assertThat(talk("HEAD /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .contains("Content-Length: 9\r\n")
                .endsWith("\r\n\r\n");
    }

    @Test
    void asksForABodyThatTheClientHoldsBackAndCutsOneThatNobodyWants() throws IOException {
        String head = " HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\nExpect: 100-continue\r\n";

        assertThat(talk("POST /a" + head + "Connection: close\r\n\r\nhi"))
                .startsWith("HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK")
                .endsWith(":hi");
        assertThat(talk("POST /early" + head + "\r\n"))
                .startsWith("HTTP/1.1 403 Forbidden")
                .endsWith("no");
    }

    @Test
    void answersThatTheServiceHasAFault() throws IOException {
        assertThat(talk("GET /fault HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 500 Internal Server Error");
    }

    @Test
    void tellsABodyOnceThatItsRequestFailedAndGoesOn() throws IOException {
        assertThat(talk("POST /full-disk HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\nhi"
                        + "GET /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .containsSubsequence("500 Internal Server Error", "200 OK", "GET /a");
        assertThat(aborted).hasValue(1);
    }

    /** What two servers could read in two ways is refused, and the connection ends (RFC 9112 §11.2). */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "nonsense\r\n\r\n",
                "GET / HTTP/1.1\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: a\r\nHost: b\r\n\r\n",
                "GET / HTTP/1.1\r\nHost: a\r\nNo colon\r\n\r\n",
                "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 3\r\nContent-Length: 4\r\n\r\nabc",
                "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: identity\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                "POST / HTTP/1.1\r\nHost: a\r\nContent-Length: -3\r\n\r\n"
            })
    void refusesWhatIsNoRequest(String request) throws IOException {
        assertThat(talk(request + "GET /second HTTP/1.1\r\nHost: a\r\n\r\n"))
                .startsWith("HTTP/1.1 400 Bad Request")
                .doesNotContain("second");
        assertThat(broken).hasValue(1);
    }

    /** Else the images in one mail could have its reader's address blocked. */
    @Test
    void blamesNobodyForWhatAPageCanMakeABrowserSend() throws IOException {
        assertThat(talk("GET /?q=%zz HTTP/1.1\r\nHost: a\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(talk("GET / HTTP/1.1\r\nHost: a\r\n" + "a:b\r\n".repeat(100) + "\r\n"))
                .startsWith("HTTP/1.1 431 ");
        assertThat(broken).hasValue(0);
    }

    @Test
    void boundsTheFieldsOfEachRequest() throws IOException {
        String head = "GET /a HTTP/1.1\r\nHost: x\r\n" + "a:b\r\n".repeat(99);

        assertThat(talk(head + "\r\n" + head + "\r\n" + head + "Connection: close\r\n\r\n"))
                .containsSubsequence("200 OK", "200 OK", "HTTP/1.1 431 ");
    }

    /** The head is unfinished, or whole while the body does not come, or the same octets are a trailer. */
    @ParameterizedTest
    @ValueSource(
            strings = {"X: %s", "X: %s\r\nContent-Length: 1\r\n\r\n", "Transfer-Encoding: chunked\r\n\r\n0\r\nX: %s"})
    void boundsTheHeadsOfAnAddressTogether(String fields) throws IOException {
        List<Socket> flood = new ArrayList<>();
        try {
            for (int client = 0; client < 250; client++) {
                Socket socket = new Socket(
                        InetAddress.getLoopbackAddress(), server.boundPort().orElseThrow());
                flood.add(socket);
                socket.setSoTimeout(1);
                socket.getOutputStream()
                        .write(("GET / HTTP/1.1\r\nHost: x\r\n" + fields.replace("%s", "a".repeat(30_000)))
                                .getBytes(StandardCharsets.US_ASCII));
            }

            // An address has 4 MiB at most, which is 149 such heads. Which of them are read first is open.
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(flood.stream()
                                    .filter(HttpServerTest::isOpen)
                                    .count())
                            .isBetween(1L, 149L));
            assertThat(talk("GET /a HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                    .contains("200 OK");
        } finally {
            for (Socket socket : flood) {
                socket.close();
            }
        }
    }

    private static boolean isOpen(Socket socket) {
        try {
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException silent) {
            return true;
        } catch (IOException reset) {
            return false;
        }
    }

    @ParameterizedTest
    @CsvSource({"X-Long, 40000", "X, 33000"})
    void boundsTheHead(String name, int length) throws IOException {
        assertThat(talk("GET / HTTP/1.1\r\nHost: x\r\n" + name + ": " + "a".repeat(length) + "\r\n\r\n"))
                .startsWith("HTTP/1.1 431 ");
    }

    /** Python's urllib ends each connection so, and reads only when it has sent all. */
    @Test
    void takesTheRestOfABodyBeforeItCloses() throws IOException {
        int octets = 16 << 20;

        assertThat(talk("POST /early HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + octets + "\r\n\r\n"
                        + "a".repeat(octets)))
                .startsWith("HTTP/1.1 403 Forbidden");
    }

    /** A client that is not told sends its next request into the closed connection. */
    @ParameterizedTest
    @ValueSource(
            strings = {"GET /stream HTTP/1.1", "POST /early HTTP/1.1\r\nContent-Length: 2\r\nExpect: 100-continue"})
    void saysThatAnAnswerIsTheLastOne(String head) throws IOException {
        assertThat(talk(head + "\r\nHost: x\r\n\r\n")).contains("\r\nConnection: close\r\n");
    }

    @Test
    void keepsTheConnectionAfterItAskedForTheBody() throws IOException {
        assertThat(talk("POST /a HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\nhi"
                        + "GET /b HTTP/1.0\r\n\r\n"))
                .containsSubsequence("100 Continue", "POST /a :hi", "GET /b");
    }

    /** RFC 9110 §10.1.1. */
    @Test
    void ignoresWhatAnOldClientExpects() throws IOException {
        assertThat(talk("POST /a HTTP/1.0\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\nhi"))
                .startsWith("HTTP/1.1 200 OK");
    }

    @Test
    void takesAWholeUrlAsTheTarget() throws IOException {
        assertThat(talk("GET https://x:8080/a HTTP/1.0\r\n\r\n")).endsWith("GET /a :");
    }

    /** A draft of WebSocket gave such a request eight octets of body, which a proxy takes for the next request. */
    @Test
    void readsNoBodyThatWasNotAnnounced() throws IOException {
        String first = "GET /a HTTP/1.1\r\nHost: x\r\nSec-WebSocket-Key1: 1\r\nSec-WebSocket-Key2: 2\r\n\r\n";

        assertThat(talk(first + "GET /second HTTP/1.0\r\n\r\n"))
                .containsSubsequence("GET /a :HTTP/1.1 200 OK", "GET /second");
    }

    @Test
    void answersOnceWhenABodyBreaksAfterTheAnswer() throws IOException {
        assertThat(talk("POST /early HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nnonsense\r\n"))
                .startsWith("HTTP/1.1 403 Forbidden")
                .endsWith("no");
        assertThat(broken).hasValue(1);
    }

    /** RFC 9110 §5.6.7. */
    @Test
    void writesTheDayOfTheDateWithTwoDigits() throws IOException {
        assertThat(talk("GET /a HTTP/1.0\r\n\r\n")).contains("\r\nDate: Sun, 03 Jan 2027 04:05:06 GMT\r\n");
    }
}
