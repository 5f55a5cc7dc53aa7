package dev.agora.distribution.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.ProcessCluster;
import dev.agora.distribution.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator leads a cluster to another key while mail comes in. */
class KeyRotationIT {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Longest that a mail may wait for its 250, on a machine that is busy with other tests too; on its own it takes a second. */
    private static final Duration LONGEST_DELIVERY = Duration.ofSeconds(15);

    private static final String NEW_KEY = "Xr7vQ2mLk9Tz4WcY8hNp1sBd6uFgJ3aE5oRi0xVqZyK";
    private static final String NEW = ClusterKey.ofSecret(NEW_KEY).fingerprint().toString();
    private static final String OLD =
            ClusterKey.ofSecret(NodeProcess.CLUSTER_KEY).fingerprint().toString();

    @TempDir
    private Path folder = Path.of("");

    @Test
    void mailFlowsWhileTheKeyChangesAndWhoHasOnlyTheOldOneIsShutOut() throws Exception {
        // Goal: no mail is lost or late. Method: the commands of an operator while an MTA delivers to all nodes. Then a
        // node of the cluster
        // comes back and a fourth one wants to join, both with the old key in their settings.
        Ledger ledger = new Ledger();
        try (ProcessCluster cluster = ProcessCluster.start(folder, "", List.of())) {
            try (Mta _ = new Mta("herald", cluster.nodes(), List.of(ProcessCluster.ADDRESS), ledger)) {
                ledger.nextAcknowledgement().join();
                changeKey(cluster);
                ledger.nextAcknowledgement().join();
                assertThat(ledger.slowest()).isLessThan(LONGEST_DELIVERY);
            }

            NodeProcess returned = cluster.node(3);
            returned.stop();
            returned.start();
            cluster.awaitCaughtUp(returned);

            assertThat(Files.getPosixFilePermissions(returned.data().resolve("cluster.keys")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            assertThat(Audit.of(ledger, cluster.nodes(), List.of(ProcessCluster.ADDRESS)))
                    .matches(Audit::isClean);
            assertThat(ledger.denials()).isEmpty();
            assertShutOut(cluster.node(1));
        }
    }

    private void changeKey(ProcessCluster cluster) throws IOException {
        String file = Files.writeString(folder.resolve("new.key"), NEW_KEY).toString();
        NodeProcess first = cluster.node(1);
        first.run("cluster", "key", "add", file);
        assertThatThrownBy(() -> first.run("cluster", "key", "use", NEW))
                .hasMessageContaining("these nodes lack the key " + NEW + " and would be cut off: 2, 3.");
        cluster.node(2).run("cluster", "key", "add", file);
        assertThat(cluster.node(3).run("cluster", "key", "add", file)).contains("all nodes have key " + NEW);
        assertThat(first.run("cluster", "key", "use", NEW)).contains("in use on 1, 2, 3");
        assertThat(cluster.node(2).run("cluster", "key", "remove", OLD)).contains("shut out");
        assertThat(cluster.node(3).run("cluster", "key", "list")).contains(NEW).doesNotContain(OLD);
    }

    private void assertShutOut(NodeProcess member) throws IOException {
        Site site = Site.loopback(1).getFirst();
        NodeProcess stranger = new NodeProcess(
                4,
                site,
                folder,
                "",
                List.of("--cluster.node-id=4", "--seed-nodes=" + member.site().seed()));
        try {
            stranger.start();
            awaitExplained(member, "another cluster key is used by the node at " + site.seed());
            awaitExplained(stranger, member.site().seed() + " (a node with another cluster key");
            assertThat(member.status().orElseThrow().path("members")).hasSize(3);
        } finally {
            stranger.kill();
        }
    }

    /** The command ends with a code of its own when something is wrong, and its words are the failure's. */
    private static void awaitExplained(NodeProcess node, String words) {
        Awaitility.await("node " + node.id() + " says: " + words)
                .atMost(LIMIT)
                .untilAsserted(() ->
                        assertThatThrownBy(() -> node.run("cluster", "explain")).hasMessageContaining(words));
    }
}
