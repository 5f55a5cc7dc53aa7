package dev.agora.distribution.faults;

import dev.agora.core.runtime.Ticker;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A read-only replica misses large mail, and comes back behind round trips of 80 ms. Tells how long it takes to fetch that mail. */
final class FarReplica implements Fault {
    static final Duration ONE_WAY = Duration.ofMillis(40);

    private static final int MAILS = 400;
    private static final int AT_ONCE = 20;
    private static final int CHARACTERS = 300_000;
    private static final Pattern BLOB = Pattern.compile("../\\p{XDigit}+");

    @Override
    public String name() {
        return "far-replica";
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

    /** Not every kernel can delay packets. */
    @Override
    public Network network(int nodes, Path folder) throws IOException {
        return ProxyNetwork.create(nodes, folder);
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess far = scene.nodes().getLast();
        missLargeMail(scene, far);
        Path blobs = scene.leader().data().resolve("blobs");
        List<Path> missed = Disks.find(blobs, BLOB).stream()
                .map(file -> far.data().resolve("blobs").resolve(blobs.relativize(file)))
                .filter(Files::notExists)
                .toList();
        try {
            ((ProxyNetwork) scene.network()).delay(far.id(), ONE_WAY);
            far.start();
            Patience.await(
                    "the first large mail has come", () -> missed.stream().anyMatch(Files::exists));
            scene.mark();
            Patience.await("all large mail has come", () -> missed.stream().allMatch(Files::exists));
            Duration took = Duration.ofNanos(Ticker.system().nanos() - scene.markedNanos());
            scene.tell(missed.size() + " large mails fetched in " + took.toSeconds() + " s");
        } finally {
            scene.network().heal();
        }
    }

    /** Kills a node, and has the others take much large mail. */
    static void missLargeMail(Scene scene, NodeProcess node) {
        node.kill();
        for (int sent = 0; sent < MAILS; sent += AT_ONCE) {
            scene.deliverAtOnce(AT_ONCE, CHARACTERS);
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("octets fetched");
    }
}
