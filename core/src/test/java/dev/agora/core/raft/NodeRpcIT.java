package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.peer.PeerTls;
import dev.agora.core.rpc.GrpcNodeRpc;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.rpc.RpcDispatcher;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.tck.fault.Direction;
import dev.agora.spi.tck.fault.TcpFaultProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Node RPC on the port that it shares with Ratis. */
class NodeRpcIT {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId SEVEN = new NodeId(7);

    @TempDir
    Path home;

    private static GrpcNodeRpc caller(String secret, HostPort server) {
        return caller(secret, server, Duration.ofMinutes(5));
    }

    private static GrpcNodeRpc caller(String secret, HostPort server, Duration inactivity) {
        ClusterAuthority authority = new ClusterAuthority(KeyRing.of(TestKeys.named(secret)), RandomSource.secure());
        return new GrpcNodeRpc(
                SEVEN,
                authority.issue(SEVEN, List.of()),
                node -> Optional.of(server),
                _ -> Optional.empty(),
                new RpcDispatcher(),
                inactivity);
    }

    private static RpcException.Kind failure(NodeRpc rpc, NodeId node, String method, Duration timeout) {
        try {
            rpc.call(node, method, new byte[1], timeout).toCompletableFuture().join();
            throw new AssertionError("answered");
        } catch (CompletionException failure) {
            return Objects.requireNonNull((RpcException) failure.getCause()).kind();
        }
    }

    private static boolean isClosed(Socket socket) {
        try {
            socket.setSoTimeout(1);
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException waits) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    /** Tried from outside: abandoned handshakes took one descriptor after the other. */
    @Test
    void boundsTheHandshakesThatAnAddressBegins() throws IOException {
        List<Socket> abandoned = new ArrayList<>();
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            TestCluster.Running server = cluster.start(1, "n1", List.of());
            server.node().rpc().serve("echo", (caller, request) -> request);
            HostPort address = server.node().address("127.0.0.1");
            for (int handshake = 0; handshake < 2 * PeerTls.MOST_HANDSHAKES; handshake++) {
                Socket socket = new Socket();
                abandoned.add(socket);
                socket.bind(new InetSocketAddress("127.0.0.9", 0));
                socket.connect(new InetSocketAddress("127.0.0.1", address.port()));
            }

            await().atMost(LONG)
                    .until(() -> abandoned.stream().filter(NodeRpcIT::isClosed).count() >= PeerTls.MOST_HANDSHAKES - 4);
            try (GrpcNodeRpc rpc = caller("a key of the raft tests", address)) {
                assertThat(rpc.call(ONE, "echo", new byte[] {1}, LONG)
                                .toCompletableFuture()
                                .join())
                        .hasSize(1);
            }
        } finally {
            for (Socket socket : abandoned) {
                socket.close();
            }
        }
    }

    @Test
    void aMembersConnectionDoesNotGiveWayToHandshakes() throws IOException {
        List<Socket> abandoned = new ArrayList<>();
        Set<NodeId> gone = ConcurrentHashMap.newKeySet();
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            TestCluster.Running server = cluster.start(1, "n1", List.of());
            server.node().rpc().serve("echo", (_, request) -> request);
            server.node().watch(gone::add, _ -> {});
            HostPort address = server.node().address("127.0.0.1");
            try (GrpcNodeRpc rpc = caller("a key of the raft tests", address)) {
                rpc.onDisconnect(gone::add);
                assertThat(rpc.call(ONE, "echo", new byte[1], LONG)).succeedsWithin(LONG);

                while (abandoned.size() < 2 * PeerTls.MOST_HANDSHAKES) {
                    abandoned.add(new Socket("127.0.0.1", address.port()));
                }
                await().atMost(LONG).until(() -> abandoned.stream().anyMatch(NodeRpcIT::isClosed));

                assertThat(rpc.call(ONE, "echo", new byte[1], LONG)).succeedsWithin(LONG);
                assertThat(gone).isEmpty();
            }
        } finally {
            for (Socket socket : abandoned) {
                socket.close();
            }
        }
    }

    @Test
    void answersNodesOfTheClusterAndNobodyElse() throws IOException {
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        Set<NodeId> gone = ConcurrentHashMap.newKeySet();
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            TestCluster.Running server = cluster.start(1, "n1", List.of());
            HostPort address = server.node().address("127.0.0.1");
            server.node().watch(gone::add, dead -> {});
            NodeRpc serving = server.node().rpc();
            serving.serve(
                    "echo",
                    (caller, request) ->
                            (caller + new String(request, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8));
            serving.serve("break", (caller, request) -> {
                throw new IllegalStateException("broken");
            });
            serving.serve("hang", (caller, request) -> {
                try {
                    never.await();
                } catch (InterruptedException cancelled) {
                    interrupted.countDown();
                }
                return new byte[0];
            });
            try (GrpcNodeRpc rpc = caller("a key of the raft tests", address);
                    GrpcNodeRpc foreign = caller("another key altogether", address)) {
                assertThat(rpc.call(ONE, "echo", "hello".getBytes(StandardCharsets.UTF_8), LONG)
                                .toCompletableFuture()
                                .join())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo("7hello");
                assertThat(rpc.call(ONE, "echo", new byte[9 << 20], LONG)
                                .toCompletableFuture()
                                .join())
                        .hasSize((9 << 20) + 1);
                assertThat(failure(rpc, ONE, "break", LONG)).isEqualTo(RpcException.Kind.FAILED);
                assertThat(failure(rpc, ONE, "absent", LONG)).isEqualTo(RpcException.Kind.NOT_SENT);
                assertThat(failure(rpc, ONE, "hang", Duration.ofMillis(300))).isEqualTo(RpcException.Kind.UNKNOWN);
                assertThat(failure(rpc, new NodeId(2), "echo", LONG)).isEqualTo(RpcException.Kind.NOT_SENT);
                assertThat(failure(foreign, ONE, "echo", LONG)).isNotEqualTo(RpcException.Kind.FAILED);
                await().atMost(LONG).until(() -> interrupted.getCount() == 0);
            }
            await().atMost(LONG).until(() -> gone.contains(SEVEN));
        }
    }

    /** gRPC's own keep-alive left such a connection open, so that a follower lacked its entries until TCP tried again. */
    @Test
    void closesAConnectionThatBringsNothingWhileACallIsUnderWay() throws IOException {
        Set<NodeId> gone = ConcurrentHashMap.newKeySet();
        CountDownLatch called = new CountDownLatch(1);
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            TestCluster.Running server = cluster.start(1, "n1", List.of());
            server.node().watch(gone::add, dead -> {});
            server.node().rpc().serveAsync("hang", (caller, request) -> {
                called.countDown();
                return new CompletableFuture<>();
            });
            int port = server.node().address("127.0.0.1").port();
            try (TcpFaultProxy link = TcpFaultProxy.to(new InetSocketAddress("127.0.0.1", port), 1);
                    GrpcNodeRpc rpc = caller(
                            "a key of the raft tests",
                            new HostPort("127.0.0.1", link.address().getPort()))) {
                var _ = rpc.call(ONE, "hang", new byte[1], Duration.ofHours(1));
                await().atMost(LONG).until(() -> called.getCount() == 0);
                link.swallow(Direction.TO_SERVER);

                await().atMost(LONG).until(() -> gone.contains(SEVEN));
            }
        }
    }

    @Test
    void closesAConnectionThatNobodyUsesAndOpensItAgainWhenNeeded() throws IOException {
        Set<NodeId> gone = ConcurrentHashMap.newKeySet();
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            TestCluster.Running server = cluster.start(1, "n1", List.of());
            server.node().watch(gone::add, dead -> {});
            server.node().rpc().serve("echo", (caller, request) -> request);
            HostPort address = server.node().address("127.0.0.1");
            try (GrpcNodeRpc rpc = caller("a key of the raft tests", address, Duration.ofSeconds(1))) {
                for (int use = 0; use < 2; use++) {
                    gone.clear();
                    assertThat(rpc.call(ONE, "echo", new byte[] {1}, LONG)
                                    .toCompletableFuture()
                                    .join())
                            .hasSize(1);
                    await().atMost(LONG).until(() -> gone.contains(SEVEN));
                }
            }
        }
    }

    @Test
    void refusesADirectoryInUseOrCorruptOrOfAnotherNode() throws IOException {
        RandomSource random = RandomSource.secure();
        Path path = home.resolve("data");
        try (DataDirectory open = DataDirectory.open(path, Optional.of(ONE), new NodeId(1), random)) {
            assertThat(open.identity().node()).isEqualTo(ONE);
            assertThatThrownBy(() -> DataDirectory.open(path, Optional.of(ONE), new NodeId(1), random))
                    .hasMessageContaining(
                            "in use by pid " + ProcessHandle.current().pid());
        }
        assertThatThrownBy(() -> DataDirectory.open(path, Optional.of(SEVEN), new NodeId(1), random))
                .hasMessageContaining("belongs to node 1");
        byte[] bytes = java.nio.file.Files.readAllBytes(path.resolve("identity"));
        bytes[3] ^= 1;
        java.nio.file.Files.write(path.resolve("identity"), bytes);
        java.nio.file.Files.write(path.resolve("identity.copy"), bytes);
        assertThatThrownBy(() -> DataDirectory.open(path, Optional.empty(), new NodeId(1), random))
                .hasMessageContaining("is corrupt");
    }
}
