package dev.agora.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node moves and keeps the id that came from its address. Then a new machine gets that address. */
class InheritedAddressIT {
    @Test
    void givesTheNewMachineTheNextId(@TempDir Path folder) throws Exception {
        List<Site> sites = Site.loopback(2);
        NodeProcess moving = new NodeProcess(1, sites.getFirst(), folder, "", List.of());
        NodeProcess heir = new NodeProcess(
                2,
                sites.getFirst(),
                folder,
                "",
                List.of("--seed-nodes=" + sites.getLast().seed()));
        try (ProcessCluster cluster = new ProcessCluster(List.of(moving, heir))) {
            moving.start();
            ProcessCluster.awaitOpen(moving);
            moving.stop();
            moving.move(sites.getLast(), List.of());
            moving.start();
            ProcessCluster.awaitOpen(moving);

            heir.start();

            cluster.awaitVoters();
            assertThat(id(heir)).isEqualTo(id(moving) + 1);
        }
    }

    private static int id(NodeProcess node) {
        return node.status().orElseThrow().path("node").asInt();
    }
}
