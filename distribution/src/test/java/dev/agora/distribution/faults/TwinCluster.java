package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Stops any node. Its address goes to a node of another cluster that has the same key, as in the trial of a restore: first with the id of a running member, then with its own. */
final class TwinCluster implements Fault {
    private static final Duration TIME = Duration.ofSeconds(10);

    @Override
    public String name() {
        return "twin-cluster";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess member = scene.anyNode();
        NodeProcess namesake = scene.others(member).getFirst();
        List<String> ids = List.of(idOf(namesake), idOf(member));
        member.stop();
        scene.mark();
        for (String id : ids) {
            Path folder = Files.createTempDirectory(member.data().resolveSibling(""), "twin");
            NodeProcess twin = new NodeProcess(member.id(), member.site(), folder, "", List.of());
            try {
                found(twin, id);
                scene.deliverAtOnce(3, 200_000);
                scene.pause(TIME);
                if (!twin.isRunning() || !namesake.isRunning()) {
                    scene.blame("one cluster has ended a node of the other");
                } else if (hasLargeMail(twin)) {
                    scene.blame("the other cluster was given large messages");
                }
            } finally {
                twin.kill();
            }
        }
        member.start();
    }

    private static String idOf(NodeProcess node) {
        return "--cluster.node-id=" + node.status().orElseThrow().path("node").asInt();
    }

    /** It founds its cluster at a port that nobody calls, and takes none of the clients. */
    private static void found(NodeProcess twin, String id) throws IOException {
        List<String> apart = List.of(id, "--lmtp.port=0", "--imap.port=0", "--imap.tls-port=0", "--jmap.port=0");
        twin.move(
                twin.site(),
                Stream.concat(apart.stream(), Stream.of("--cluster.bind-port=1180", "--rpc-port=1181"))
                        .toList());
        twin.start();
        twin.run("wait", "--ready");
        twin.feed("a password of the twin", "account", "add", "twin@example.org", "--password-stdin");
        twin.stop();
        twin.move(twin.site(), apart);
        twin.start();
        Patience.await("the twin runs", () -> twin.status().isPresent() || !twin.isRunning());
    }

    private static boolean hasLargeMail(NodeProcess twin) throws IOException {
        try (Stream<Path> files = Files.walk(twin.data().resolve("blobs"))) {
            return files.anyMatch(Files::isRegularFile);
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("another cluster with the same key");
    }
}
