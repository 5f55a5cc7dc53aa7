package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node without IPv6 and without a temporary folder, as in a container whose root is read-only. */
class BareMachineIT {
    private static final Duration LIMIT = Duration.ofSeconds(90);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void servesWithAllItsNativeLibraries() throws IOException {
        NodePorts ports = NodePorts.free(1).getFirst();
        Process node = Archive.agora(
                        List.of(
                                "serve",
                                "--encryption-key=" + NodeProcess.CLUSTER_KEY,
                                "--rpc-advertise-addr=127.0.0.1",
                                "--rpc-port=" + ports.rpc(),
                                "--cluster.bus-port=" + ports.bus(),
                                "--lmtp.port=0",
                                "--imap.port=" + ports.imap(),
                                "--imap.tls-port=0",
                                "--jmap.port=0",
                                "--log.format=json",
                                "--data.path=" + folder.resolve("data")),
                        "-Djava.net.preferIPv4Stack=true -Djava.io.tmpdir=" + folder.resolve("absent"))
                .redirectOutput(folder.resolve("node.log").toFile())
                .start();
        try {
            Awaitility.await("IMAP answers; the node's words are in " + folder.resolve("node.log"))
                    .atMost(LIMIT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        assertThat(greeting(ports)).startsWith("* OK");
                        assertThat(folder.resolve("node.log")).content().contains("\"formattedMessage\":\"cluster ");
                        assertThat(Files.readString(Path.of("/proc/" + node.pid() + "/maps")))
                                .contains(
                                        "native/libagora_zenoh",
                                        "native/libnetty_tcnative",
                                        "native/liborg_apache_ratis_thirdparty_netty_tcnative");
                    });
        } finally {
            node.destroyForcibly().onExit().orTimeout(20, TimeUnit.SECONDS).join();
        }
    }

    private static String greeting(NodePorts ports) throws IOException {
        try (LineConnection client =
                LineConnection.plain(new InetSocketAddress("127.0.0.1", ports.imap()), Duration.ofSeconds(5))) {
            return client.read();
        }
    }
}
