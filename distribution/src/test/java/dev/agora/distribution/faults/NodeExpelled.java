package dev.agora.distribution.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agora.core.admin.AdminException;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/** Changes the cluster key without a member that runs, which must then learn nothing more, while the others miss no heartbeat. At last it is given the key. */
final class NodeExpelled implements Fault {
    private static final Duration OUTSIDE = Duration.ofSeconds(10);
    private static final int KEY_BYTES = 32;

    @Override
    public String name() {
        return "node-expelled";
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
    public Pattern words() {
        return Pattern.compile("takes no mail: no majority");
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess victim = scene.anyNode();
        List<NodeProcess> others = scene.others(victim);
        List<Long> printed = LogWords.sizes(others);
        byte[] secret = new byte[KEY_BYTES];
        scene.random().nextBytes(secret);
        String key = HexFormat.of().formatHex(secret);
        String file =
                Files.writeString(victim.data().resolveSibling("next.key"), key).toString();
        String old = onlyKey(others.getFirst());
        for (NodeProcess other : others) {
            other.run("cluster", "key", "add", file);
        }
        scene.mark();
        String except = "--except=" + id(victim);
        others.getFirst()
                .run(
                        "cluster",
                        "key",
                        "use",
                        ClusterKey.ofSecret(key).fingerprint().toString(),
                        except);
        others.getFirst().run("cluster", "key", "remove", old, except);
        requireShutOut(scene, victim);
        // The expelled node accuses them while its key is still good; they refute that at once.
        String doubted = LogWords.find(
                others,
                printed,
                Pattern.compile("member (" + id(others.getFirst()) + "|" + id(others.getLast())
                        + ") (SUSPECT after ALIVE: silent|DOWN)"));
        if (!doubted.isEmpty()) {
            scene.blame("a node that stayed was doubted: " + doubted);
        }
        victim.run("cluster", "key", "add", file);
        scene.awaitCaughtUp(victim);
    }

    private static void requireShutOut(Scene scene, NodeProcess victim) {
        Patience.await(
                "the expelled node takes no mail",
                () -> !status(victim).at("/mail/taken").asBoolean());
        long applied = status(victim).path("appliedIndex").asLong();
        scene.awaitMail(10);
        scene.pause(OUTSIDE);
        if (status(victim).path("appliedIndex").asLong() != applied) {
            scene.blame("the expelled node went on applying the log after entry " + applied);
        }
    }

    private static String onlyKey(NodeProcess node) throws AdminException {
        return node.ask("x:ClusterKey/get", JsonNodeFactory.instance.objectNode())
                .at("/0/fingerprint")
                .asText();
    }

    private static String id(NodeProcess node) {
        return status(node).path("node").asText();
    }

    private static JsonNode status(NodeProcess node) {
        return node.status().orElseThrow();
    }
}
