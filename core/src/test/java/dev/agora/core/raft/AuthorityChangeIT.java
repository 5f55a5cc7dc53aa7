package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.rpc.GrpcNodeRpc;
import dev.agora.core.rpc.RpcDispatcher;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of one Raft group go over to another authority while they replicate. */
class AuthorityChangeIT {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final NodeId STRANGER = new NodeId(9);
    private static final ClusterKey OLD = TestKeys.named("a key of the raft tests");
    private static final ClusterKey NEW = TestKeys.named("the next key of the raft tests");
    private static final KeyRing ADDED = KeyRing.of(OLD).add(NEW);
    private static final KeyRing CHANGED = ADDED.use(NEW.fingerprint());

    @TempDir
    private Path home = Path.of("");

    @Test
    void replicationGoesOnAndWhoHasTheOldCertificateIsShutOut() throws IOException {
        // Goal: nobody of the group loses anything, and a connection that was open before ends.
        // Method: entries before and after each step, and a stranger with a call under way when the old authority goes.
        try (TestCluster cluster = new TestCluster(home, 1000)) {
            for (int id = 1; id <= 3; id++) {
                cluster.start(id, "n" + id, List.of(new HostPort("127.0.0.1", 0)));
            }
            await().atMost(LONG)
                    .until(() -> cluster.running().values().stream()
                            .allMatch(one -> one.node().status().voters().size() == 3));
            cluster.commit("before");
            TestCluster.Running leading = cluster.awaitLeader();
            RaftNode server = leading.node();
            CountDownLatch never = new CountDownLatch(1);
            server.rpc().serve("echo", (caller, request) -> request);
            server.rpc().serve("hang", (caller, request) -> {
                try {
                    never.await();
                } catch (InterruptedException cancelled) {
                    Thread.currentThread().interrupt();
                }
                return request;
            });
            NodeId leader = leading.id();
            HostPort address = server.address("127.0.0.1");
            try (GrpcNodeRpc excepted = caller(KeyRing.of(OLD), address);
                    GrpcNodeRpc stranger = caller(ADDED, address)) {
                assertThat(isAnswered(excepted, leader)).isTrue();

                renew(cluster, ADDED);
                cluster.commit("added");
                renew(cluster, CHANGED);
                cluster.commit("changed");
                await("a node without the new key loses its connection")
                        .atMost(LONG)
                        .until(() -> !isAnswered(excepted, leader));
                assertThat(isAnswered(stranger, leader)).isTrue();
                var underWay = stranger.call(leader, "hang", new byte[1], LONG.multipliedBy(10))
                        .toCompletableFuture();

                renew(cluster, CHANGED.remove(OLD.fingerprint()));

                await().atMost(LONG).until(underWay::isCompletedExceptionally);
                assertThat(isAnswered(stranger, leader)).isFalse();
                cluster.commit("alone");
                cluster.awaitEntries("before", "added", "changed", "alone");
            }
        }
    }

    @Test
    void sendsNoMoreEntriesToAListenerWithoutTheNewKey() throws IOException {
        try (TestCluster cluster = new TestCluster(home, 1000, 1)) {
            List<HostPort> seeds = List.of(new HostPort("127.0.0.1", 0));
            cluster.start(1, "n1", List.of());
            RaftNode leader = cluster.awaitLeader().node();
            cluster.start(2, "n2", seeds);
            TestCluster.Running listener =
                    Objects.requireNonNull(cluster.running().get(new NodeId(2)));
            await().atMost(LONG).until(() -> listener.node().status().role() == LogStatus.Role.LISTENER);
            leader.renew(issue(ADDED, new NodeId(1)));
            cluster.commit("before");
            cluster.awaitEntries("before");

            for (KeyRing ring : List.of(CHANGED, CHANGED.remove(OLD.fingerprint()))) {
                leader.renew(issue(ring, new NodeId(1)));
            }

            AtomicInteger had = new AtomicInteger();
            await().atMost(LONG).during(Duration.ofSeconds(3)).until(() -> {
                cluster.commit("secret");
                int has = listener.applier().entries().size();
                return had.getAndSet(has) == has;
            });
        }
    }

    private static GrpcNodeRpc caller(KeyRing ring, HostPort address) {
        return new GrpcNodeRpc(
                STRANGER,
                issue(ring, STRANGER),
                _ -> Optional.of(address),
                _ -> Optional.empty(),
                new RpcDispatcher(),
                LONG);
    }

    private static void renew(TestCluster cluster, KeyRing ring) {
        cluster.running().forEach((node, running) -> running.node().renew(issue(ring, node)));
    }

    private static TlsMaterial issue(KeyRing ring, NodeId node) {
        return new ClusterAuthority(ring, RandomSource.secure()).issue(node, List.of());
    }

    private static boolean isAnswered(GrpcNodeRpc rpc, NodeId node) {
        try {
            return rpc.call(node, "echo", new byte[1], LONG)
                            .toCompletableFuture()
                            .join()
                            .length
                    == 1;
        } catch (CompletionException refused) {
            return false;
        }
    }
}
