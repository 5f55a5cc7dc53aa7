package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A front end beside three nodes: no data, every protocol, told by the coordinator alone, and no session ends with the replica that serves it. */
class FrontEndIT {
    /** More than a row takes. */
    private static final int LARGE = 300_000;

    @Test
    void everyProtocolWorksOnANodeWithoutDataAlsoWhenTheReplicaThatServesItDies(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(folder, "")) {
            NodeProcess front = new NodeProcess(
                    4,
                    Site.loopback(1).getFirst(),
                    folder,
                    "",
                    List.of(
                            "--cluster.node-id=4",
                            "--cluster.replica=none",
                            "--seed-nodes=" + cluster.node(1).site().seed()));
            front.start();
            try {
                ProcessCluster.awaitOpen(front);
                try (Imap waiting = new Imap(front)) {
                    waiting.idle();
                    PatientSender.deliver(cluster.node(2), LedgerMail.of("elsewhere", 1));
                    waiting.awaitExists(1);
                    PatientSender.deliver(front, LedgerMail.of("short", 1));
                    waiting.awaitExists(2);
                    takesAndShowsMail(cluster, front);
                    waiting.awaitExists(3);
                    assertThat(front.run("cluster", "verify")).contains("All 3 replicas hold the same data");

                    int serving = front.status().orElseThrow().path("servedBy").asInt();
                    cluster.node(serving).kill();
                    Lmtp.deliver(front, LedgerMail.of("bereaved", 1));
                    waiting.awaitExists(4);
                }
                try (Imap client = new Imap(front)) {
                    assertThat(client.messages()).hasSize(4);
                }
                JsonNode status = front.status().orElseThrow();
                assertThat(status.path("role").asText()).isEqualTo("none");
                assertThat(status.path("voters")).hasSize(3);
                endsTheSessionOfAnAppPasswordThatItRemoves(front);
                turnsClientsAwayWithoutReplicas(cluster, front);
            } finally {
                front.kill();
            }
        }
    }

    /** Its passwords and tokens may have been revoked since. */
    @Test
    void knowsNoAccountOfItsFormerReplica(@TempDir Path folder) throws Exception {
        List<Site> sites = Site.loopback(2);
        NodeProcess node = new NodeProcess(1, sites.getFirst(), folder, "", List.of());
        try (ProcessCluster alone = new ProcessCluster(List.of(node))) {
            alone.start();
            ProcessCluster.awaitOpen(node);
            alone.addAccount(ProcessCluster.ADDRESS);
            node.stop();

            node.move(
                    node.site(),
                    List.of(
                            "--cluster.replica=none",
                            "--seed-nodes=" + sites.getLast().seed()));
            node.start();
            await().atMost(Duration.ofMinutes(2)).until(() -> node.status().isPresent());

            JsonNode known = node.ask(
                    "x:Account/get", JsonNodeFactory.instance.objectNode().put("local", true));

            assertThat(known.path("list")).as(known.toString()).isEmpty();
        }
    }

    private static void endsTheSessionOfAnAppPasswordThatItRemoves(NodeProcess front) throws Exception {
        String password = front.run("account", "app-password", "add", ProcessCluster.ADDRESS, "phone");
        try (LineConnection imap = front.site().imap(Duration.ofMinutes(1))) {
            imap.read();
            imap.write("a LOGIN " + ProcessCluster.ADDRESS + " " + password.strip());
            assertThat(imap.read()).startsWith("a OK");

            front.run("account", "app-password", "remove", ProcessCluster.ADDRESS, "phone");

            assertThat(imap.read()).startsWith("* BYE").contains("revoked");
        }
    }

    private static void turnsClientsAwayWithoutReplicas(ProcessCluster cluster, NodeProcess front) throws Exception {
        URI web = URI.create(front.status().orElseThrow().path("webUrl").asText());
        try (LineConnection imap = front.site().imap(Duration.ofMinutes(1))) {
            imap.read();
            cluster.nodes().forEach(NodeProcess::kill);

            imap.write("a LOGIN " + ProcessCluster.ADDRESS + " " + ProcessCluster.PASSWORD);

            assertThatThrownBy(() -> new Jmap(front).close()).hasMessageContaining("status 503");
            assertThat(imap.read()).startsWith("* BYE [UNAVAILABLE] This node cannot reach the mail");
        }
        try (LineConnection prometheus =
                LineConnection.from(InetAddress.getLoopbackAddress(), web.getPort(), Duration.ofMinutes(1))) {
            prometheus.write("GET /metrics HTTP/1.1\r\nHost: localhost\r\n");
            assertThat(prometheus.read()).startsWith("HTTP/1.1 200");
        }
        assertThat(front.log()).content().doesNotContain(" ERROR ");
    }

    /** A short and a long message come in here, and are read, searched and changed here. */
    private static void takesAndShowsMail(ProcessCluster cluster, NodeProcess front) throws Exception {
        LedgerMail large = new LedgerMail("large", 1, ProcessCluster.ADDRESS, LARGE);
        PatientSender.deliver(front, large);
        try (Imap client = new Imap(front)) {
            assertThat(client.messages().getLast().text()).endsWith(large.text());
            assertThat(client.command("SEARCH TEXT Entry")).contains("* SEARCH 1 2 3");
            client.command("STORE 2 +FLAGS (\\Flagged)");
        }
        try (Imap client = new Imap(cluster.node(1))) {
            assertThat(client.command("SEARCH FLAGGED")).contains("* SEARCH 2");
        }
        try (Jmap client = new Jmap(front)) {
            JsonNode found = client.call("Email/query", "\"filter\":{\"hasKeyword\":\"$flagged\"}");
            assertThat(found.path("ids")).hasSize(1);
            String id = found.path("ids").path(0).asText();
            JsonNode changed = client.call("Email/set", "\"update\":{\"" + id + "\":{\"keywords/$flagged\":null}}");
            assertThat(changed.path("updated").has(id)).as(changed.toString()).isTrue();
            assertThat(client.call("Email/query", "\"filter\":{\"hasKeyword\":\"$flagged\"}")
                            .path("ids"))
                    .isEmpty();
        }
    }
}
