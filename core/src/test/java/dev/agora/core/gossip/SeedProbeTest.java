package dev.agora.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

/** What the waiting line says of a seed where no node answers. */
class SeedProbeTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final SeedProbe probe =
            new SeedProbe(1179, address -> address.port() == 5, address -> address.getPort() == 6);

    @Test
    void tellsAWebServerFromAClosedPort() throws IOException {
        int port;
        try (ServerSocket web = new ServerSocket(0, 1, LOOPBACK)) {
            port = web.getLocalPort();

            assertThat(probe.describe(seed(port))).startsWith("127.0.0.1:" + port + " (no node: a program");
        }
        assertThat(probe.describe(seed(port))).startsWith("127.0.0.1:" + port + " (nothing listens there");
    }

    @Test
    void saysThatASilentAddressDoesNotAnswer() throws IOException {
        try (DatagramSocket silent = new DatagramSocket(new InetSocketAddress(LOOPBACK, 0))) {
            assertThat(probe.describe(seed(silent.getLocalPort()))).contains("(no answer:");
        }
    }

    @Test
    void saysThatANameHasNoAddress() {
        assertThat(probe.describe(new Seed(new HostPort("mail-2.invalid", 0))))
                .startsWith("mail-2.invalid (the name has no address");
    }

    @Test
    void blamesNoFirewallForThisNodesOwnAddress() {
        assertThat(probe.describe(seed(6))).isEqualTo("127.0.0.1:6 (this node itself)");
    }

    @Test
    void namesANodeWithAnotherKey() {
        assertThat(probe.describe(seed(5))).contains("(a node with another cluster key");
    }

    @Test
    void knowsItsOwnAddressWithoutAPort() {
        SeedProbe own = new SeedProbe(6, _ -> false, address -> address.getPort() == 6);

        assertThat(own.describe(seed(0))).isEqualTo("127.0.0.1 (this node itself)");
    }

    private static Seed seed(int port) {
        return new Seed(new HostPort("127.0.0.1", port));
    }
}
