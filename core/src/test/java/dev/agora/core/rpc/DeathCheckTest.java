package dev.agora.core.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.spi.tck.server.SteeredNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** What counts as the death of a node's process. */
class DeathCheckTest {
    private static final NodeId NODE = new NodeId(2);
    /** Longer than all looks together. */
    private static final Duration DECIDED = Duration.ofSeconds(1);

    private final List<NodeId> dead = new CopyOnWriteArrayList<>();

    private void check(String host, int port) {
        DeathCheck check = new DeathCheck(node -> Optional.of(new HostPort(host, port)));
        check.listen(dead::add);
        check.begin(NODE);
    }

    @Test
    void aClosedPortIsADeadProcess() throws IOException {
        int closed;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
        }

        check("127.0.0.1", closed);

        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(dead).containsExactly(NODE));
    }

    @Test
    void aPortThatIsOpenAtOneAddressIsNot() throws IOException {
        try (ServerSocket open = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            SteeredNames.give("two.death.test", "127.0.0.9", "127.0.0.1");

            check("two.death.test", open.getLocalPort());

            await().during(DECIDED).atMost(DECIDED.multipliedBy(5)).until(dead::isEmpty);
        }
    }
}
