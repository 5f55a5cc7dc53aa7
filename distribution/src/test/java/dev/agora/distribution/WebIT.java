package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web interface of a real node in a real browser. */
class WebIT {
    /** Each page by its link, and words that stand on it. */
    private static final Map<String, String> PAGES = Map.of(
            "Events", "What the nodes tell each other",
            "Blocked addresses", "No address is blocked",
            "Certificates", "self-signed certificate",
            "Accounts", ProcessCluster.ADDRESS,
            "Tasks", "Took",
            "Audit", "gave " + ProcessCluster.ADDRESS + " the role admin",
            "Settings", "cluster.key",
            "Cluster › Coordinator", "stwt.agora");

    /** Goal: an administrator sees the cluster, changes it, and sees a node die. Method: each page in both themes, then a switch of the coordinator, then a kill. */
    @Test
    void anAdministratorSeesAndChangesTheCluster(@TempDir Path folder) throws Exception {
        try (ProcessCluster cluster = ProcessCluster.start(folder, "");
                BrokerProcess broker = BrokerProcess.start("nats", folder)) {
            NodeProcess node = cluster.node(1);
            node.run("account", "role", ProcessCluster.ADDRESS, "admin");
            String link = node.run("ui").lines().toList().getFirst();
            try (WebPage page = WebPage.open(link)) {
                page.awaitText("Mail is flowing.");
                assertThat(page.barriers()).isEmpty();
                for (Map.Entry<String, String> each : PAGES.entrySet()) {
                    page.go(each.getKey());
                    page.awaitText(each.getValue());
                    assertThat(page.barriers()).as(each.getKey()).isEmpty();
                }

                page.go("Blocked addresses");
                page.awaitText("Never blocked (security.allowed-ips): none");
                page.fill("Address or range", "198.51.100.0/28");
                page.press("Block");
                page.awaitText("198.51.100.0/28 is blocked on all nodes.");

                page.go("Cluster › Coordinator");
                page.awaitText("agora-coordinator-nats");
                page.choose("NATS");
                page.fill("Addresses", "127.0.0.1:" + broker.port());
                page.press("Test connection");
                page.awaitText("Works.");
                page.press("Switch all nodes");
                page.awaitText("All nodes use it.");

                cluster.node(3).kill();
                page.go("Overview");
                page.awaitText("Mail is flowing. One node is down.");
                assertThat(page.faults()).isEqualTo(List.of());
            }
        }
    }
}
