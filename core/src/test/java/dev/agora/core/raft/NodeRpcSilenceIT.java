package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.peer.PeerTls;
import dev.agora.core.rpc.GrpcNodeRpc;
import dev.agora.core.rpc.RpcDispatcher;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A connection that neither breaks nor brings answers, as after a cut of the network. */
class NodeRpcSilenceIT {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId SEVEN = new NodeId(7);
    private static final Duration LONG = Duration.ofSeconds(60);

    @TempDir
    private Path home = Path.of("");

    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

    private final Set<Socket> servers = ConcurrentHashMap.newKeySet();

    /** What comes from these sockets is lost, and so is their end. */
    private final Set<Socket> cut = ConcurrentHashMap.newKeySet();

    private TestCluster cluster;
    private ServerSocket entrance;
    private TlsMaterial material;
    private GrpcNodeRpc rpc;

    @BeforeEach
    void start() throws IOException {
        cluster = new TestCluster(home, 1000);
        RaftNode server = cluster.start(1, "n1", List.of()).node();
        server.rpc().serve("echo", (caller, request) -> request);
        entrance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> pass(server.address("127.0.0.1").port()));
        ClusterAuthority authority =
                new ClusterAuthority(KeyRing.of(TestKeys.named("a key of the raft tests")), RandomSource.secure());
        HostPort address = new HostPort("127.0.0.1", entrance.getLocalPort());
        material = authority.issue(SEVEN, List.of());
        rpc = new GrpcNodeRpc(
                SEVEN,
                material,
                node -> Optional.of(address),
                _ -> Optional.empty(),
                new RpcDispatcher(),
                Duration.ofMinutes(5));
        assertThat(echo(LONG)).succeedsWithin(LONG);
    }

    @AfterEach
    void stop() throws IOException {
        rpc.close();
        entrance.close();
        cluster.close();
    }

    @Test
    void replacesAConnectionOnlyWhenItBringsNoAnswers() {
        assertThat(rpc.reconnect(ONE)).isFalse();
        cut.addAll(clients);
        assertThat(echo(Duration.ofMillis(100))).failsWithin(LONG);

        assertThat(rpc.reconnect(ONE)).isTrue();

        assertThat(echo(LONG)).succeedsWithin(LONG);
    }

    @Test
    void closesTheConnectionToAForgottenNode() {
        rpc.forget(ONE);

        await().atMost(LONG).until(() -> clients.stream().allMatch(Socket::isClosed));
    }

    /** One test for the three limits, because each takes 14 s or more. */
    @Test
    void closesBothEndsOfAConnectionThatIsNotHeard() {
        ManagedChannel asRatisOpensIt = dialAsRatis(new PeerTls(material));
        try {
            await().atMost(LONG).until(() -> asRatisOpensIt.getState(true) == ConnectivityState.READY);
            List<Socket> serverEnds = List.copyOf(servers);
            cut.addAll(clients);
            cut.addAll(servers);

            CompletableFuture<byte[]> lost = echo(Duration.ofHours(1));

            await().atMost(LONG).until(lost::isCompletedExceptionally);
            await().atMost(LONG).until(() -> asRatisOpensIt.getState(false) != ConnectivityState.READY);
            await().atMost(LONG).until(() -> serverEnds.stream().allMatch(Socket::isClosed));
            assertThat(echo(LONG)).succeedsWithin(LONG);
        } finally {
            asRatisOpensIt.shutdownNow();
        }
    }

    @Test
    void closesADialledConnectionOnceItsPeerIsNotTrusted() {
        PeerTls tls = new PeerTls(material);
        ManagedChannel dialled = dialAsRatis(tls);
        try {
            await().atMost(LONG).until(() -> dialled.getState(true) == ConnectivityState.READY);

            tls.renew(new ClusterAuthority(KeyRing.of(TestKeys.named("the next key")), RandomSource.secure())
                    .issue(SEVEN, List.of()));

            await().atMost(LONG).until(() -> dialled.getState(false) != ConnectivityState.READY);
        } finally {
            dialled.shutdownNow();
        }
    }

    private ManagedChannel dialAsRatis(PeerTls tls) {
        return NettyChannelBuilder.forAddress("127.0.0.1", entrance.getLocalPort())
                .overrideAuthority(ClusterAuthority.serverName(ONE))
                .sslContext(tls.client())
                .build();
    }

    private CompletableFuture<byte[]> echo(Duration limit) {
        return rpc.call(ONE, "echo", new byte[] {1}, limit).toCompletableFuture();
    }

    private void pass(int port) {
        try {
            while (true) {
                Socket client = entrance.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                clients.add(client);
                servers.add(server);
                Thread.ofVirtual().start(() -> copy(client, server));
                Thread.ofVirtual().start(() -> copy(server, client));
            }
        } catch (IOException ended) {
            assertThat(entrance.isClosed()).isTrue();
        }
    }

    private void copy(Socket from, Socket to) {
        try (from) {
            byte[] bytes = new byte[4096];
            for (int count = from.getInputStream().read(bytes);
                    count >= 0;
                    count = from.getInputStream().read(bytes)) {
                if (!cut.contains(from)) {
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
            if (!cut.contains(from)) {
                to.close();
            }
        } catch (IOException ended) {
            assertThat(from.isClosed() || to.isClosed()).isTrue();
        }
    }
}
