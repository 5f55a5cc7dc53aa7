package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.HostPort;
import dev.agora.core.runtime.Drain;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import dev.agora.spi.tck.LogLines;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.WeakReference;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Listening and the limit of connections. */
final class TcpServerTest {
    private static final int LONG_ANSWER_BYTES = 30_000_001;

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void closeSockets() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** Tried from outside: idle connections from one address took all descriptors, and the store could open no file. */
    @Test
    void leavesRoomToOthersWhenOneAddressOpensConnections() throws IOException {
        try (TcpServer server = server(0, true, 2_000)) {
            server.start();
            for (int client = 0; client < 200; client++) {
                sockets.add(connect(server));
            }

            assertThat(sockets.get(120).getInputStream().read()).isEqualTo('h');
            assertThat(new String(sockets.get(199).getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .isEqualTo("full\r\n");
            try (Socket other = new Socket(
                    InetAddress.getLoopbackAddress(),
                    server.boundPort("test").orElseThrow(),
                    InetAddress.ofLiteral("127.0.0.9"),
                    0)) {
                assertThat(other.getInputStream().read()).isEqualTo('h');
            }
        }
    }

    @Test
    void cutsTheOldestConnectionOfTheLargestAccountForANewcomer() throws IOException {
        try (TcpServer server = server(0, true, 140)) {
            server.start();
            List<Socket> smaller = logIn(server, '1', 66);
            List<Socket> larger = logIn(server, '2', 74);

            logIn(server, '3', 2);

            assertThat(larger.get(0).getInputStream().read()).isEqualTo(-1);
            assertThat(larger.get(1).getInputStream().read()).isEqualTo(-1);
            say(larger.get(2), '2');
            say(smaller.getFirst(), '1');
        }
    }

    @Test
    void leavesAnAccountItsLast64Connections() throws IOException {
        try (TcpServer server = server(0, true, 66)) {
            server.start();
            logIn(server, '1', 66);
            logIn(server, '2', 2);

            try (Socket refused = connect(server)) {
                assertThat(refused.getInputStream().readAllBytes()).asString().isEqualTo("full\r\n");
            }
        }
    }

    /** An HTTP proxy sends the requests of many users on one connection. */
    @Test
    void countsAConnectionForTheLastAccountThatLoggedIn() throws IOException {
        try (TcpServer server = server(0, true, 66)) {
            server.start();
            List<Socket> held = logIn(server, '1', 66);
            say(held.getFirst(), '2');

            logIn(server, '3', 1);

            assertThat(held.get(1).getInputStream().read()).isEqualTo(-1);
            say(held.getFirst(), '2');
        }
    }

    /** Opens connections for an account; they are closed after the test. */
    private List<Socket> logIn(TcpServer server, char account, int count) throws IOException {
        List<Socket> opened = new ArrayList<>();
        for (int client = 0; client < count; client++) {
            Socket socket = connect(server);
            sockets.add(socket);
            opened.add(socket);
            assertThat(socket.getInputStream().read()).isEqualTo('h');
            say(socket, account);
        }
        return opened;
    }

    private static void say(Socket socket, char account) throws IOException {
        socket.getOutputStream().write(account);
        assertThat(socket.getInputStream().read()).isEqualTo(account);
    }

    @Test
    void namesAddressSettingAndRemedyWhenThePortIsTaken() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TcpServer server = server(taken.getLocalPort(), true, 10)) {
            assertThatThrownBy(server::start)
                    .isInstanceOf(ListenException.class)
                    .hasMessageContaining("127.0.0.1:" + taken.getLocalPort())
                    .hasMessageContaining("test.port");
        }
    }

    @Test
    void runsWithoutAListenerThatIsNotRequired() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TcpServer server = server(taken.getLocalPort(), false, 10)) {
            server.start();

            assertThat(server.boundPort("test")).isEmpty();
            assertThat(server.trouble()).as("another node may have the port").isEmpty();
        }
    }

    @Test
    void namesTheCapabilityWhenTheSystemForbidsAPort() {
        ListenerConfig low = new ListenerConfig("test", new HostPort("127.0.0.1", 24), false, "test.port", false);

        ListenException refused = new ListenException(low, new IOException("Permission denied"));

        assertThat(refused.isForbidden()).isTrue();
        assertThat(refused).hasMessageContainingAll("CAP_NET_BIND_SERVICE", "test.port");
    }

    @Test
    void doesNotRunWithoutAListenerWhoseAddressIsNoneOfThisMachine() {
        ListenerConfig foreign = new ListenerConfig("test", new HostPort("192.0.2.1", 0), false, "test.port", false);
        try (TcpServer server = new TcpServer(
                "test", List.of(foreign), limits(1), TlsContextSource.none(), Greeting::new, "", Ticker.system())) {
            assertThatThrownBy(server::start).hasMessageContaining("belongs to this machine");
        }
    }

    @Test
    void keepsItsClientsWhenItStopsListening() throws IOException {
        try (TcpServer server = server(0, true, 10)) {
            server.start();
            int port = server.boundPort("test").orElseThrow();
            try (Socket client = connect(server)) {
                assertThat(client.getInputStream().read()).isEqualTo('h');

                server.stopListening();

                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(() -> assertThatThrownBy(
                                        () -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                                .isInstanceOf(ConnectException.class));
                assertThat(server.connections()).isOne();
            }
        }
    }

    @Test
    void refusesOneConnectionTooMany() throws IOException {
        try (TcpServer server = server(0, true, 1)) {
            server.start();
            try (Socket first = connect(server)) {
                assertThat(first.getInputStream().read()).isEqualTo('h');
                try (Socket second = connect(server)) {
                    assertThat(new String(second.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                            .isEqualTo("full\r\n");
                }
                assertThat(server.trouble().orElseThrow()).contains("test allows 1 clients", "add a node");
            }
            await().until(() -> server.trouble().isEmpty());
        }
    }

    @Test
    void closesAConnectionOfWhomTheGateDoesNotAdmitWithoutAWord() throws IOException {
        try (TcpServer server = server(0, true, 10)) {
            server.admit(peer -> false);
            server.start();
            try (Socket refused = connect(server)) {
                assertThat(refused.getInputStream().readAllBytes()).isEmpty();
            }
        }
    }

    @Test
    void cutsOpenConnectionsOfWhomTheGateDoesNotAdmitAnyMore() throws IOException {
        AtomicBoolean isOpen = new AtomicBoolean(true);
        try (TcpServer server = server(0, true, 10)) {
            server.admit(peer -> isOpen.get());
            server.start();
            try (Socket client = connect(server)) {
                assertThat(client.getInputStream().read()).isEqualTo('h');
                server.expel();
                assertThat(server.connections()).isEqualTo(1);

                isOpen.set(false);
                server.expel();

                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void saysGoodbyeWhenTheProtocolFails() throws IOException {
        try (TcpServer server = server(0, true, 10)) {
            server.start();
            try (Socket client = connect(server)) {
                client.getOutputStream().write('!');

                assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .endsWith("Internal error: see this node's log");
            }
        }
    }

    @Test
    void saysGoodbyeWhenTheProtocolMeetsAnError() throws IOException {
        try (TcpServer server = server(0, true, 10)) {
            server.start();
            try (Socket client = connect(server)) {
                client.getOutputStream().write('E');

                assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                        .endsWith("Internal error: see this node's log");
            }
        }
    }

    @Test
    void letsGoOfAClosedConnectionThoughItsTimerIsNotDue() throws IOException {
        List<WeakReference<Connection>> made = new CopyOnWriteArrayList<>();
        try (TcpServer server = server(0, true, limits(10), connection -> {
            made.add(new WeakReference<>(connection));
            var _ = connection.after(Duration.ofDays(1), connection::close);
            connection.cutAfter(Duration.ofDays(1), () -> true);
            return new Greeting(connection);
        })) {
            server.start();
            try (Socket client = connect(server)) {
                assertThat(client.getInputStream().read()).isEqualTo('h');
            }

            await().until(() -> {
                System.gc();
                return made.getFirst().refersTo(null);
            });
        }
    }

    @Test
    void cutsWhoDoesNotReadWhenAllOutboxesAreFull() throws IOException {
        NetLimits full = new NetLimits(10, Integer.MAX_VALUE, 0, Duration.ofDays(1), Duration.ofDays(1), 1);
        try (TcpServer server = server(0, true, full, Greeting::new)) {
            server.start();
            try (Socket client = connect(server)) {
                assertThat(client.getInputStream().read()).isEqualTo('h');

                client.getOutputStream().write('L');

                await().until(() -> server.connections() == 0);
            }
        }
    }

    @Test
    void sendsALongAnswerWholeAndInOrder() throws IOException {
        try (TcpServer server = server(0, true, 10)) {
            server.start();
            try (Socket client = connect(server)) {
                assertThat(client.getInputStream().read()).isEqualTo('h');

                client.getOutputStream().write('L');

                byte[] expected = longAnswer();
                assertThat(Arrays.mismatch(client.getInputStream().readNBytes(expected.length), expected))
                        .isEqualTo(-1);
            }
        }
    }

    /** The clock jumps while the answer is sent. The check for silence finds that, and waits for the end of the answer. */
    @Test
    void countsSilenceFromTheEndOfAnAnswer() throws IOException {
        AtomicLong nanos = new AtomicLong();
        AtomicInteger looks = new AtomicInteger();
        Ticker ticker = () -> {
            long now = nanos.get();
            looks.addAndGet(now > 0 ? 1 : 0);
            return now;
        };
        NetLimits limits = new NetLimits(10, 4096, Long.MAX_VALUE, Duration.ofMinutes(1), Duration.ofMillis(10), 1);
        try (TcpServer server = server(0, true, limits, Greeting::new, ticker)) {
            server.start();
            try (Socket client = connect(server)) {
                client.getOutputStream().write('L');
                client.getInputStream().skipNBytes(2);
                nanos.set(Duration.ofHours(1).toNanos());
                await().until(() -> looks.get() > 0);
                client.getInputStream().skipNBytes(LONG_ANSWER_BYTES - 1);

                say(client, '1');

                nanos.set(Duration.ofHours(2).toNanos());
                assertThat(client.getInputStream().read()).isEqualTo(-1);
            }
        }
    }

    @Test
    void letsASlowClientReadTheLastAnswer() throws IOException {
        NetLimits limits =
                new NetLimits(10, Integer.MAX_VALUE, Long.MAX_VALUE, Duration.ofSeconds(3), Duration.ofDays(1), 1);
        try (TcpServer server = server(0, true, limits, Greeting::new)) {
            server.start();
            try (Socket client = connect(server)) {
                client.getOutputStream().write('Q');
                AtomicLong read = new AtomicLong();

                await().atMost(Duration.ofMinutes(1))
                        .pollInSameThread()
                        .pollInterval(Duration.ofMillis(40))
                        .until(() -> read.addAndGet(client.getInputStream().readNBytes(200_000).length) >= 18_000_000);

                assertThat(read.get() + client.getInputStream().readAllBytes().length)
                        .isEqualTo(1 + LONG_ANSWER_BYTES);
            }
        }
    }

    @Test
    void sendsAllToAClientThatHasClosedItsHalf() throws IOException {
        NetLimits limits =
                new NetLimits(10, Integer.MAX_VALUE, Long.MAX_VALUE, Duration.ofMinutes(1), Duration.ofDays(1), 1);
        try (TcpServer server = server(0, true, limits, Greeting::new)) {
            server.start();
            try (Socket client = connect(server)) {
                client.getOutputStream().write('L');
                client.shutdownOutput();

                assertThat(client.getInputStream().transferTo(OutputStream.nullOutputStream()))
                        .isEqualTo(1 + LONG_ANSWER_BYTES);
            }
        }
    }

    @Test
    void takesFewerConnectionsWithASmallHeap() {
        assertThat(NetLimits.standard(Duration.ZERO, 256L << 20).connections()).isEqualTo(8_192);
        assertThat(NetLimits.standard(Duration.ZERO, 4L << 30).connections()).isEqualTo(50_000);
    }

    /** A broken FETCH takes its flags back then, and needs the node's writer for that. */
    @Test
    void waitsForAHandlerWhoseConnectionIsGone() throws IOException {
        CompletableFuture<Void> work = new CompletableFuture<>();
        TcpServer server = server(0, true, limits(10), connection -> {
            var _ = connection.after(Duration.ZERO, () -> {
                ((NettyConnection) connection).cut();
                work.join();
            });
            return new Greeting(connection);
        });
        try (server;
                LogLines log = new LogLines(Drain.class.getName())) {
            server.start();
            sockets.add(connect(server));
            var _ = sockets.getFirst().getInputStream().readAllBytes();

            server.close();

            assertThat(log.with("WARN", "did not end")).hasSize(1);
            work.complete(null);
        }
    }

    /** More than the buffers of the system take. */
    private static byte[] longAnswer() {
        return RandomSource.seeded(1).bytes(LONG_ANSWER_BYTES);
    }

    private static Socket connect(TcpServer server) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("test").orElseThrow());
        socket.setSoTimeout(30_000);
        return socket;
    }

    private static NetLimits limits(int most) {
        return new NetLimits(most, 4096, Long.MAX_VALUE, Duration.ofMinutes(1), Duration.ofMinutes(1), 1);
    }

    private static TcpServer server(int port, boolean isRequired, int most) {
        return server(port, isRequired, limits(most), Greeting::new);
    }

    private static TcpServer server(
            int port, boolean isRequired, NetLimits limits, Function<Connection, ConnectionHandler> protocol) {
        return server(port, isRequired, limits, protocol, Ticker.system());
    }

    private static TcpServer server(
            int port,
            boolean isRequired,
            NetLimits limits,
            Function<Connection, ConnectionHandler> protocol,
            Ticker ticker) {
        ListenerConfig listener =
                new ListenerConfig("test", new HostPort("127.0.0.1", port), false, "test.port", isRequired);
        return new TcpServer("test", List.of(listener), limits, TlsContextSource.none(), protocol, "full\r\n", ticker);
    }

    /** Says h and why it ends, takes a digit as a login and repeats it, answers an L at length, a Q too before it closes, and fails on an exclamation mark or an E. */
    private record Greeting(Connection connection) implements ConnectionHandler {
        @Override
        public void opened() {
            connection.send(new byte[] {'h'});
        }

        @Override
        public void received(ByteBuffer input) {
            byte word = input.get();
            if (word == '!') {
                throw new IllegalStateException("a fault of the protocol");
            }
            if (Character.isDigit(word)) {
                connection.loggedIn(new AccountId(word));
                connection.send(new byte[] {word});
            }
            if (word == 'L') {
                connection.send(longAnswer());
            }
            if (word == 'Q') {
                connection.send(longAnswer());
                connection.close();
            }
            if (word == 'E') {
                throw new InternalError("a mapped file cannot be read");
            }
        }

        @Override
        public void idledOut() {
            connection.close();
        }

        @Override
        public void shutdown(String reason) {
            connection.send(reason.getBytes(StandardCharsets.US_ASCII));
        }

        @Override
        public void closed() {
            // Nothing is held.
        }
    }
}
