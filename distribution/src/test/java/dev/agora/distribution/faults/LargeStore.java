package dev.agora.distribution.faults;

import dev.agora.core.disk.DiskSpace;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/** Log and store outgrow the heap while a follower is down. After an outage of all it catches up, and later copies the store to an empty disk. Then most of the mail is deleted, and each node must free that space. */
final class LargeStore implements Fault {
    private static final String ACCOUNT = "archive@agora.example";
    private static final int MAILS = 7_000;

    /** As Base64 they just stay in the store. */
    private static final int RANDOM_BYTES = 45_000;

    @Override
    public String name() {
        return "large-store";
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
    public void prepare(List<NodeProcess> nodes) {
        for (NodeProcess node : nodes) {
            node.environment("AGORA_JAVA_OPTIONS", "-Xmx256m");
            node.environment("AGORA_RAFT_SNAPSHOT_ENTRIES", "100000");
        }
    }

    @Override
    public void strike(Scene scene) throws IOException {
        Operator operator = new Operator(scene);
        NodeProcess leader = scene.leader();
        NodeProcess victim = scene.others(leader).getFirst();
        long full = (long) MAILS * RANDOM_BYTES;
        victim.kill();
        fill(operator, leader, scene.random());
        catchUpAfterOutage(scene, leader, victim);
        scene.awaitFile(leader, Pattern.compile("raft/[^/]+/sm/snapshot.*"));

        victim.kill();
        Disks.wipe(victim.data());
        scene.mark();
        victim.start();
        Patience.await("the follower has its copy", () -> !leader.isRunning() || messageBytes(victim) > full / 2);
        if (!leader.isRunning()) {
            throw new IOException("the leader has ended while it sent its store; see " + leader.log());
        }
        scene.awaitCaughtUp(victim);
        long copied = messageBytes(victim);

        operator.insistUnless("no account", "account", "delete", ACCOUNT, "--yes");
        for (NodeProcess node : scene.nodes()) {
            Patience.await("node " + node.id() + " has freed the space", () -> {
                long left = messageBytes(node);
                return left > 0 && left < full / 2;
            });
        }
        scene.awaitAlike();
        scene.tell(DiskSpace.words(copied) + " of messages were copied, " + DiskSpace.words(messageBytes(leader))
                + " are left");
    }

    /** The leader commits nothing until the victim has its whole log. */
    private static void catchUpAfterOutage(Scene scene, NodeProcess leader, NodeProcess victim) throws IOException {
        NodeProcess third = scene.others(leader).getLast();
        third.kill();
        leader.kill();
        leader.start();
        victim.start();
        scene.awaitCaughtUp(victim);
        third.start();
        scene.awaitCaughtUp(third);
    }

    private static void fill(Operator operator, NodeProcess node, Random random) throws IOException {
        Path mbox = operator.file("archive.mbox");
        byte[] bytes = new byte[RANDOM_BYTES];
        try (Writer out = Files.newBufferedWriter(mbox)) {
            for (int number = 0; number < MAILS; number++) {
                random.nextBytes(bytes);
                out.write("From x Thu Jan  1 00:00:00 2026\nContent-Type: image/png\n\n"
                        + Base64.getMimeEncoder().encodeToString(bytes) + "\n\n");
            }
        }
        operator.insistUnless("exists already", "account", "add", ACCOUNT, "--password-stdin");
        operator.insistOn(List.of(node), "import", ACCOUNT, "--mbox=" + mbox);
        Files.delete(mbox);
    }

    /** The size of the files of messages in its store and its snapshots, each counted once; 0 while they change. */
    private static long messageBytes(NodeProcess node) {
        try {
            Map<Path, Long> sizes = new HashMap<>();
            for (Path file : Disks.find(node.data(), Pattern.compile("(store|raft/[^/]+/sm)/.*\\.blob"))) {
                sizes.put(file.getFileName(), file.toFile().length());
            }
            return sizes.values().stream().mapToLong(Long::longValue).sum();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("copies the leader's store");
    }
}
