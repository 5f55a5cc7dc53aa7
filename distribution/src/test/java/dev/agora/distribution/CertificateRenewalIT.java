package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.certificate.acme.Pebble;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Goal: the cluster orders its certificate from a real ACME server, and nobody notices a change. Method: node 1 orders in each of the three ways, other nodes are asked for
 * the proofs, and clients connect to all nodes meanwhile.
 */
class CertificateRenewalIT {
    private static final Duration AT_ONCE = Duration.ofSeconds(1);
    private static final Duration LISTED = Duration.ofMinutes(1);
    private static final String HOST = "mail.agora.example";

    @Test
    void ordersACertificateInEachWayAndAllNodesShowItAtOnce(@TempDir Path folder) throws Exception {
        List<Site> sites = Site.loopback(3);
        int http = NodePorts.free(1).getFirst().jmap();
        try (Pebble pebble = Pebble.start(
                        folder.resolve("pebble"), http, sites.get(2).ports().jmap());
                ProcessCluster cluster = new ProcessCluster(List.of(
                        node(folder, sites, 1, settings(pebble, "http-01", HOST, 0)),
                        node(folder, sites, 2, settings(pebble, "http-01", HOST, http)),
                        node(folder, sites, 3, settings(pebble, "http-01", HOST, 0))))) {
            cluster.start();
            cluster.awaitFormed();

            String byHttp = awaitChange(cluster, "");

            restart(cluster, settings(pebble, "tls-alpn-01", HOST, 0));
            String byTls;
            try (TlsClients clients = new TlsClients(cluster.nodes(), HOST)) {
                assertThat(cluster.node(2).run("certificate", "renew")).contains(HOST);
                byTls = awaitChange(cluster, clients, byHttp);
            }

            restart(cluster, settings(pebble, "dns-01", HOST + ";*." + HOST, 0));
            String byDns = awaitChange(cluster, byTls);

            // The certificate is shown before it is written down that the order came to its end.
            JsonNode listed = Awaitility.await("the certificate is known as ordered")
                    .atMost(LISTED)
                    .until(
                            () -> cluster.node(3)
                                    .ask("x:Certificate/get", JsonNodeFactory.instance.objectNode())
                                    .path("list"),
                            list -> list.path(0).path("source").asText().equals("acme") && list.size() == 1);
            assertThat(listed).as(listed.toString()).hasSize(1);
            assertThat(listed.path(0).path("fingerprint").asText()).isEqualTo(byDns);
            assertThat(listed.path(0).path("names")).hasSize(2);
            assertThat(listed.path(0).path("renews").asText()).isNotEmpty();
        }
    }

    private static NodeProcess node(Path folder, List<Site> sites, int number, List<String> acme) {
        List<String> settings = new ArrayList<>(acme);
        settings.add("--cluster.node-id=" + number);
        settings.add("--seed-nodes=" + sites.get(number % sites.size()).seed());
        return new NodeProcess(number, sites.get(number - 1), folder, "", settings);
    }

    private static List<String> settings(Pebble pebble, String challenge, String names, int httpPort) {
        return List.of(
                "--acme.names=" + names,
                "--acme.directory=" + pebble.directory(),
                "--acme.trust=" + pebble.trust(),
                "--acme.challenge=" + challenge,
                "--acme.dns-hook=" + pebble.dnsHook(),
                "--acme.http-port=" + httpPort,
                "--cluster.roles.acme.renew=1");
    }

    /** Has node 1 go on with other settings. */
    private static void restart(ProcessCluster cluster, List<String> acme) throws Exception {
        NodeProcess node = cluster.node(1);
        List<String> settings = new ArrayList<>(acme);
        settings.add("--cluster.node-id=1");
        settings.add("--seed-nodes=" + cluster.node(2).site().seed());
        node.stop();
        node.move(node.site(), settings);
        node.start();
        cluster.awaitCaughtUp(node);
    }

    private static String awaitChange(ProcessCluster cluster, String before) {
        try (TlsClients clients = new TlsClients(cluster.nodes(), HOST)) {
            return awaitChange(cluster, clients, before);
        }
    }

    /** Orders once more after each order that failed, as an operator does: the ACME server has less patience than a slow machine needs. Returns why they failed. */
    private static Set<String> askAgain(NodeProcess node, Set<String> problems) throws Exception {
        for (JsonNode certificate : node.ask("x:Certificate/get", JsonNodeFactory.instance.objectNode())
                .path("list")) {
            if (certificate.has("problem")
                    && problems.add(certificate.path("problem").asText())) {
                node.run("certificate", "renew");
            }
        }
        return problems;
    }

    /** Waits until all nodes show a new certificate; returns its fingerprint. */
    private static String awaitChange(ProcessCluster cluster, TlsClients clients, String before) {
        Set<String> problems = new HashSet<>();
        String shown = clients.awaitSame(before, () -> askAgain(cluster.node(2), problems));
        assertThat(clients.failures()).isEmpty();
        assertThat(clients.spread(shown))
                .as("time from the first node that showed the certificate to the last one")
                .isLessThan(AT_ONCE);
        return shown;
    }
}
