package dev.agora.coordinator.p2p;

import static org.awaitility.Awaitility.await;

import dev.agora.spi.Coordinator;
import dev.agora.spi.Payload;
import dev.agora.spi.PeerAddress;
import dev.agora.spi.tck.TestAuthority;
import dev.agora.spi.tck.TestContext;
import dev.agora.spi.tck.fault.Direction;
import dev.agora.spi.tck.fault.TcpFaultProxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Node 1 sends to five peers, one of which reads nothing. With Zenoh as published this fails unless that one is closed last (ADR 12). */
class ZenohStuckPeerTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Payload LARGE = Payload.copyOf(new byte[60_000]);
    /** No keep-alive and no end of a lease comes to a test's aid. */
    private static final Map<String, String> SETTINGS = Map.of(
            "lease", "60s",
            "blockTimeout", "10s",
            "config", "{scouting: {gossip: {enabled: false}}, transport: {link: {tx: {keep_alive: 1}}}}");

    private final ZenohProvider provider = new ZenohProvider();
    private final TestAuthority authority = new TestAuthority("ours");
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final TestContext one = node(1);
    private final Coordinator sender = keep(provider.create(one));

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    void closesEachConnectionAlthoughOnePeerReadsNothing() throws Exception {
        TcpFaultProxy stuck = peer(2);
        List<TcpFaultProxy> sound = List.of(peer(3), peer(4), peer(5), peer(6));
        sender.start();
        await().atMost(PATIENCE)
                .until(() -> one.reporter().gaps().stream()
                                .filter(gap -> gap.startsWith("connected to"))
                                .count()
                        == 5);
        stuck.hold(Direction.TO_SERVER);
        CompletableFuture<Boolean> isTaken;
        do {
            isTaken = sender.publish(LARGE).toCompletableFuture().thenApply(_ -> true);
        } while (isTaken.completeOnTimeout(false, 1, TimeUnit.SECONDS).join());

        sender.close();

        await().atMost(PATIENCE).until(() -> sound.stream().allMatch(proxy -> proxy.connections() == 0));
    }

    /** Starts a node that node 1 will dial, and returns what stands between the two. */
    private TcpFaultProxy peer(int id) throws IOException {
        TestContext node = node(id);
        keep(provider.create(node)).start();
        PeerAddress real = node.localAddress();
        TcpFaultProxy proxy = keep(TcpFaultProxy.to(new InetSocketAddress(real.host(), real.port()), 1));
        one.addPeer(new PeerAddress(real.nodeId(), real.host(), proxy.address().getPort()));
        return proxy;
    }

    private TestContext node(int id) {
        return keep(TestContext.of(id, provider, SETTINGS).useTls(authority.issue("node" + id)));
    }

    private <T extends AutoCloseable> T keep(T resource) {
        opened.add(resource);
        return resource;
    }
}
