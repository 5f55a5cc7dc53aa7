package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import dev.agora.spi.tck.LogLines;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A bug that ends a connection is logged as an error, and a client's mistake is not. Nor does that cost memory. */
final class ConnectionFailureTest {
    @AutoClose
    private final LogLines log = new LogLines(TcpServer.class.getName());

    @Test
    void reportsAProtocolThatCannotBeMade() throws IOException {
        try (TcpServer server = start(TestTls.server(), _ -> {
                    throw new NoSuchMethodError("of a jar that was replaced");
                });
                Socket client = connect(server)) {
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(reports()).hasSize(1);
        }
    }

    @Test
    void reportsABugInTheChoiceOfACertificate() throws IOException {
        Optional<SslContext> usual = TestTls.server().current();
        AtomicInteger asked = new AtomicInteger();
        TlsContextSource failingAfterAccept = () -> {
            if (asked.getAndIncrement() > 0) {
                throw new IllegalStateException("a bug");
            }
            return usual;
        };
        try (TcpServer server = start(failingAfterAccept, Echo::new);
                Socket client = TestTls.client(connect(server))) {
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(IOException.class);
            await().until(() -> reports().size() == 1);
        }
    }

    @Test
    void staysSilentWhenAClientSpeaksNoTls() throws IOException {
        try (TcpServer server = start(TestTls.server(), Echo::new);
                Socket client = connect(server)) {
            client.getOutputStream().write("GET / HTTP/1.1\r\n".getBytes(StandardCharsets.US_ASCII));
            var _ = client.getInputStream().readAllBytes();
        }

        assertThat(reports()).isEmpty();
    }

    @Test
    void logsNothingOfWhatAClientHasSentInClear() throws IOException {
        byte[] login = "a LOGIN ann sesame\r\n".getBytes(StandardCharsets.US_ASCII);
        Logger logger = (Logger) LoggerFactory.getLogger(NettyConnection.class);
        logger.setLevel(Level.DEBUG);
        try (LogLines lines = new LogLines(NettyConnection.class.getName());
                TcpServer server = start(tlsOfJdk(), Echo::new);
                Socket client = connect(server)) {
            client.getOutputStream().write(login);

            await().atMost(Duration.ofSeconds(30)).until(() -> lines.has(" ends: "));
            assertThat(lines.all())
                    .noneMatch(line -> line.contains(HexFormat.of().formatHex(login)));
        } finally {
            logger.setLevel(null);
        }
    }

    @Test
    void closesWhenAClientEndsTls() throws IOException {
        try (TcpServer server = start(TestTls.server(), Echo::new);
                Socket plain = keptOpen(server);
                Socket client = TestTls.client(plain)) {
            assertThat(client.getInputStream().read()).isEqualTo('1');

            client.shutdownOutput();

            assertThatCode(plain.getInputStream()::readAllBytes).doesNotThrowAnyException();
        }
    }

    @Test
    void keepsNothingOfWhatFollowsTheEndOfTls() throws IOException {
        CompletableFuture<Void> mayGreet = new CompletableFuture<>();
        Function<Connection, ConnectionHandler> busy = connection -> {
            connection.post(mayGreet::join); // So the connection stays.
            return new Echo(connection);
        };
        byte[] record = Arrays.copyOf(HexFormat.of().parseHex("1703033ffb"), 0x4000);
        var memory = ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT).metric();
        try (TcpServer server = start(TestTls.server(), busy);
                Socket plain = keptOpen(server);
                SSLSocket client = (SSLSocket) TestTls.client(plain)) {
            client.startHandshake();
            client.shutdownOutput();
            long before = memory.usedDirectMemory();

            for (int sent = 0; sent < 100 << 20; sent += record.length) {
                plain.getOutputStream().write(record);
            }

            long taken = memory.usedDirectMemory() - before;
            mayGreet.complete(null);
            assertThat(taken).isLessThan(30 << 20);
        }
    }

    @Test
    void readsNothingWhileAProofIsLookedUp() throws Exception {
        CompletableFuture<Void> isAsked = new CompletableFuture<>();
        TlsContextSource slow = new TlsContextSource() {
            @Override
            public Optional<SslContext> current() {
                return TestTls.server().current();
            }

            @Override
            public CompletionStage<Optional<SslContext>> proofOf(String host) {
                isAsked.complete(null);
                return new CompletableFuture<>();
            }
        };
        try (TcpServer server = start(slow, Echo::new);
                Socket plain = connect(server)) {
            plain.getOutputStream().write(greetingOfAcme());
            isAsked.join();
            AtomicInteger megabytes = new AtomicInteger();
            var _ = ForkJoinPool.commonPool().submit(() -> {
                while (megabytes.incrementAndGet() < 100) {
                    plain.getOutputStream().write(new byte[1 << 20]);
                }
                return null;
            });

            await().during(Duration.ofSeconds(2)).until(() -> megabytes.get() < 30);
        }
    }

    @Test
    void cutsOffAClientThatAsksForNewKeysAndReadsNoAnswer() throws IOException {
        try (TcpServer server = start(tlsOfJdk(), Echo::new);
                Socket plain = connect(server);
                SSLSocket client = (SSLSocket) TestTls.client(plain)) {
            assertThat(client.getInputStream().read()).isEqualTo('1');

            assertThatIOException().isThrownBy(() -> {
                for (int updates = 0; updates < 2_000_000; updates++) {
                    client.startHandshake(); // In TLS 1.3 this sends a KeyUpdate.
                }
            });
        }
    }

    /** The JDK's TLS serves where BoringSSL does not load. */
    private static TlsContextSource tlsOfJdk() throws IOException {
        TlsMaterial made = SelfSigned.certificate(List.of("mail.example"), WallClock.system(), RandomSource.secure());
        SslContext jdks = SslContextBuilder.forServer(stream(made.chainPem()), stream(made.privateKeyPem()))
                .sslProvider(SslProvider.JDK)
                .build();
        return () -> Optional.of(jdks);
    }

    private static byte[] greetingOfAcme() throws Exception {
        SSLEngine client = SSLContext.getDefault().createSSLEngine("acme.example.org", 443);
        client.setUseClientMode(true);
        SSLParameters parameters = client.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"acme-tls/1"});
        client.setSSLParameters(parameters);
        ByteBuffer greeting = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), greeting);
        return Arrays.copyOf(greeting.array(), greeting.position());
    }

    /** A socket that goes on when its TLS says that it sends no more. */
    private static Socket keptOpen(TcpServer server) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("test").orElseThrow()) {
            @Override
            public void shutdownOutput() {
                // No FIN follows the close_notify.
            }
        };
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    }

    private List<String> reports() {
        return log.with("ERROR", "cannot be served");
    }

    private static TcpServer start(TlsContextSource tls, Function<Connection, ConnectionHandler> protocol)
            throws IOException {
        ListenerConfig listener = new ListenerConfig("test", new HostPort("127.0.0.1", 0), true, "test.port", true);
        NetLimits limits = new NetLimits(10, 4096, Long.MAX_VALUE, Duration.ofMinutes(1), Duration.ofMinutes(1), 1);
        TcpServer server = new TcpServer("test", List.of(listener), limits, tls, protocol, "", Ticker.system());
        server.start();
        return server;
    }

    private static Socket connect(TcpServer server) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("test").orElseThrow());
        socket.setSoTimeout(30_000);
        return socket;
    }
}
