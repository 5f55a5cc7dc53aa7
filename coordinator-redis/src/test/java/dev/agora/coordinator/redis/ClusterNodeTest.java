package dev.agora.coordinator.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The answer to CLUSTER NODES. */
class ClusterNodeTest {
    private static final RedisServer ASKED = RedisServer.parse("redis://asked", 7_000);

    @Test
    void readsRolesAddressesAndWhoIsUnreachable() {
        List<ClusterNode> nodes = ClusterNode.all("""
                07c3 10.0.0.1:7001@17001,host1 master - 0 1426238317239 4 connected 0-5460
                67ed 10.0.0.2:7002@17002 master,fail? - 0 1426238316232 2 connected 5461-10922
                292f 10.0.0.3:7003@17003 slave,nofailover 67ed 0 1426238318243 3 disconnected
                5d1a 10.0.0.4:7004@17004 slave,nofailover 67ed 0 1426238318243 3 connected
                6ec2 :7000@17000 myself,slave 07c3 0 0 1 connected
                824f :0@0 master,noaddr - 1426238316232 1426238316232 5 disconnected
                9aa1 10.0.0.5:7005@17005 handshake - 0 0 0 connected
                not a line of it
                """, ASKED);

        assertThat(nodes)
                .extracting(node -> node.server().shown()
                        + (node.isReplica() ? " replica" : "")
                        + (node.isReached() ? "" : " unreachable"))
                .containsExactly(
                        "10.0.0.1 port 7001",
                        "10.0.0.2 port 7002 unreachable",
                        "10.0.0.3 port 7003 replica unreachable",
                        "10.0.0.4 port 7004 replica",
                        "asked port 7000 replica");
    }

    @Test
    void findsNothingInAnEmptyAnswer() {
        assertThat(ClusterNode.all("", ASKED)).isEmpty();
    }

    @Test
    void dialsTheAnnouncedNameWhereTlsChecksNames() {
        String answer = """
                07c3 10.0.0.1:7001@17001,host1,shard-id=69bc master - 0 1 4 connected
                67ed 10.0.0.2:7002@17002,,shard-id=114f master - 0 1 2 connected
                """;

        assertThat(ClusterNode.all(answer, RedisServer.parse("rediss://asked", 7_000)))
                .extracting(node -> node.server().host())
                .containsExactly("host1", "10.0.0.2");
        assertThat(ClusterNode.all(answer, RedisServer.parse("rediss://10.0.0.2", 7_000)))
                .extracting(node -> node.server().host())
                .containsExactly("10.0.0.1", "10.0.0.2");
    }
}
