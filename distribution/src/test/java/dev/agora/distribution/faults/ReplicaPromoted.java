package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** The only voter's read-only replica misses large mail, and comes back far away as a voter. Once it has its vote and no node finds anything wrong, the first voter loses its disk. */
final class ReplicaPromoted implements Fault {
    private static final String SETTING = "AGORA_CLUSTER_REPLICA";

    /** Mail that the first voter took just before the vote is no backlog for so long (ADR 140). */
    private static final Duration GRACE = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "replica-promoted";
    }

    @Override
    public int nodes() {
        return 2;
    }

    @Override
    public List<String> nonVoters() {
        return List.of("read-only");
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public boolean needsOwnCluster() {
        return true;
    }

    @Override
    public Network network(int nodes, Path folder) throws IOException {
        return ProxyNetwork.create(nodes, folder);
    }

    /** With seeds, a voter would wait for a second one. */
    @Override
    public void prepare(List<NodeProcess> nodes) {
        nodes.getFirst().move(nodes.getFirst().site(), List.of());
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess first = scene.nodes().getFirst();
        NodeProcess far = scene.nodes().getLast();
        FarReplica.missLargeMail(scene, far);
        try {
            ((ProxyNetwork) scene.network()).delay(far.id(), FarReplica.ONE_WAY);
            far.environment(SETTING, "voter");
            far.start();
            scene.awaitVoters(nodes());
            scene.pause(GRACE);
            Patience.await("nothing is wrong", () -> scene.nodes().stream().allMatch(ReplicaPromoted::isWell));
            first.kill();
        } finally {
            scene.network().heal();
        }
        scene.mark();
        Disks.wipe(first.data());
        first.move(first.site(), Scene.seedInRing(scene.network(), first.id(), nodes()));
        first.start();
        scene.awaitVoters(nodes());
        far.kill();
        far.environment(SETTING, "read-only"); // The next run has the same cluster.
        far.start();
        scene.awaitVoters(1);
    }

    private static boolean isWell(NodeProcess node) {
        return node.status().filter(status -> status.path("troubles").isEmpty()).isPresent();
    }

    @Override
    public Pattern words() {
        return Pattern.compile("large blobs fetched");
    }
}
