package dev.agora.coordinator.redis;

import static dev.agora.coordinator.redis.TestNode.quick;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.CoordinatorHealth;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A real Redis Cluster that loses a node. */
class RedisClusterTest {
    private final RedisClusterProvider provider = new RedisClusterProvider();

    @Test
    void whoeverLosesItsNodeGoesToAnotherAndAllNodesSayWhatIsMissing() {
        try (RedisClusterTrio servers = RedisClusterTrio.start()) {
            // One address only: the others are learned. The node ids spread the coordinators over the servers.
            Map<String, String> first = quick("urls", servers.node(0).url());
            Map<String, String> second = quick("urls", servers.node(1).url());
            try (TestNode moved = TestNode.started(1, provider, first);
                    TestNode stays = TestNode.started(2, provider, second)) {
                stays.awaitHears(moved, "across the nodes");

                servers.node(0).kill();

                moved.awaitGaps(1);
                moved.awaitTrouble(
                        "does not reach", "127.0.0.1 port " + servers.node(0).port());
                stays.awaitTrouble(
                        "does not reach", "127.0.0.1 port " + servers.node(0).port());
                assertThat(moved.coordinator().health()).isInstanceOf(CoordinatorHealth.Degraded.class);
                stays.awaitHears(moved, "from the other node");
                moved.awaitHears(stays, "to the other node");
                servers.node(0).startAgain();
                moved.awaitUp();
                stays.awaitUp();
            }
        }
    }

    /** The connect deadline is longer than the test waits, so neither a question nor a new dial may wait for the frozen node. */
    @Test
    void leavesAFrozenNodeByItsPingsAndDialsAnotherFirst() {
        try (RedisClusterTrio servers = RedisClusterTrio.start();
                TestNode node = TestNode.started(
                        3,
                        provider,
                        quick("urls", servers.node(0).url(), "timeout", "5m", "poolTimeoutCreate", "5m"))) {
            node.awaitUp();

            servers.node(0).pause();

            node.awaitTrouble(
                    "does not reach", "127.0.0.1 port " + servers.node(0).port());
        }
    }

    @Test
    void remembersTheOtherNodesWhileItsOnlySeedIsBusy() throws IOException {
        try (RedisClusterTrio servers = RedisClusterTrio.start();
                TestNode node = TestNode.started(
                        1, provider, quick("urls", servers.node(0).url()));
                Socket script = new Socket("127.0.0.1", servers.node(0).port())) {
            servers.node(0).command("CONFIG SET lua-time-limit 10");
            script.getOutputStream().write("EVAL \"while true do end\" 0\r\n".getBytes(StandardCharsets.US_ASCII));
            node.awaitRefusal("BUSY");

            servers.node(0).kill();

            node.awaitTrouble(
                    "does not reach", "127.0.0.1 port " + servers.node(0).port());
        }
    }

    @Test
    void findsAPrimaryWhenItsOnlySeedIsAReplica() {
        try (RedisClusterTrio servers = RedisClusterTrio.start()) {
            String primary =
                    servers.node(0).command("CLUSTER MYID").lines().toList().getLast();
            servers.node(2).command("CLUSTER FLUSHSLOTS");
            assertThat(servers.node(2).command("CLUSTER REPLICATE " + primary)).startsWith("+OK");

            try (TestNode late =
                    TestNode.started(1, provider, quick("urls", servers.node(2).url()))) {
                late.awaitUp();
            }
        }
    }

    /** As {@code redis-cli --cluster del-node} leaves it: running, and alone. */
    @Test
    void leavesANodeThatWasTakenOutOfTheCluster() {
        try (RedisClusterTrio servers = RedisClusterTrio.start();
                TestNode moved = TestNode.started(
                        1, provider, quick("urls", servers.node(0).url()));
                TestNode stays = TestNode.started(
                        2, provider, quick("urls", servers.node(1).url()))) {
            String id = servers.node(0).command("CLUSTER MYID").lines().toList().getLast();

            servers.node(1).command("CLUSTER FORGET " + id);
            servers.node(2).command("CLUSTER FORGET " + id);
            assertThat(servers.node(0).command("CLUSTER RESET SOFT")).startsWith("+OK");

            stays.awaitHears(moved, "from a node that stayed");
            moved.awaitGaps(1);
        }
    }
}
