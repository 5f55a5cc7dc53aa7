package dev.agora.distribution.faults;

import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lets a cluster shrink to one node and grow again, and keeps images of its disks on the way. Then one node after another goes back to an image, loses its disk, or
 * changes its kind. The other two are always sound, so no flag and no deletion may be undone.
 */
final class ClusterLife implements Fault {
    private static final int STEPS = 6;
    private static final int MAILS_A_STEP = 15;
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

    /** A node's directory as it was among so many voters. A snapshot of the disk, unlike a copy of the files, cannot be told from the original. */
    private record Image(NodeProcess node, Path folder, int voters, boolean isSnapshot) {}

    @Override
    public String name() {
        return "cluster-life";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        List<Image> images = shrinkAndGrow(scene);
        List<String> steps = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            scene.awaitMail(MAILS_A_STEP);
            // The first step takes an image of the lone node, which does the most harm.
            if (step == 0 || scene.random().nextInt(4) > 0) {
                Image image = images.remove(step == 0 ? 0 : scene.random().nextInt(images.size()));
                boolean startsFirst = step == 0 || scene.random().nextBoolean();
                steps.add("node %d back to a %s among %d%s"
                        .formatted(
                                image.node.id(),
                                image.isSnapshot ? "snapshot" : "copy",
                                image.voters,
                                startsFirst ? ", first" : ""));
                scene.tell(String.join("; ", steps));
                goBack(scene, image, startsFirst);
            } else {
                Fault other = scene.random().nextBoolean() ? new DiskWiped() : new ReplicaChanged();
                steps.add(other.name());
                other.strike(scene);
                awaitOneGroup(scene);
            }
            images.add(image(scene, scene.anyNode(), nodes()));
        }
        scene.tell(String.join("; ", steps));
        scene.mark();
    }

    private static List<Image> shrinkAndGrow(Scene scene) throws IOException {
        NodeProcess first = scene.anyNode();
        for (NodeProcess node : scene.others(first)) {
            Patience.await("node " + node.id() + " has left", () -> MembersReplaced.leaves(node));
            node.kill();
            Disks.wipe(node.data());
        }
        List<Image> images = new ArrayList<>();
        int voters = 1;
        for (NodeProcess node : scene.others(first)) {
            images.add(image(scene, first, voters));
            images.add(image(scene, first, voters));
            scene.awaitMail(MAILS_A_STEP);
            startWithSeeds(scene, node);
            int more = ++voters;
            Patience.await(
                    more + " nodes vote",
                    () -> first.status()
                            .filter(status -> status.path("voters").size() == more)
                            .isPresent());
        }
        return images;
    }

    private static Image image(Scene scene, NodeProcess node, int voters) throws IOException {
        Path folder = Files.createTempDirectory(node.data().getParent(), "image");
        Image image = new Image(node, folder, voters, scene.random().nextBoolean());
        node.signal("STOP");
        try {
            Disks.copy(node.data().resolve("."), folder);
            if (image.isSnapshot) {
                Files.delete(folder.resolve(LogMark.FILE));
                Files.createLink(folder.resolve(LogMark.FILE), node.data().resolve(LogMark.FILE));
            }
        } finally {
            node.signal("CONT");
        }
        return image;
    }

    /** The users wait meanwhile: the flags that an image sets while it runs alone are not imported (ADR 87). Its mail is. */
    private static void goBack(Scene scene, Image image, boolean startsFirst) throws Exception {
        NodeProcess node = image.node;
        scene.users().hold();
        scene.nodes().forEach(scene::awaitCaughtUp);
        List<NodeProcess> later = startsFirst ? scene.others(node) : List.of();
        later.forEach(NodeProcess::kill);
        node.kill();
        DurableFiles.deleteTree(node.data());
        Files.move(image.folder, node.data());
        if (startsFirst && image.voters == 1) {
            node.move(node.site(), List.of());
            node.start();
            scene.deliverAtOnce(2, Mta.LARGE_CHARACTERS);
            node.move(node.site(), seeds(scene, node));
        } else {
            startWithSeeds(scene, node);
        }
        for (NodeProcess other : later) {
            scene.pauseUpTo(LONGEST_PAUSE);
            startWithSeeds(scene, other);
        }
        awaitOneGroup(scene);
        scene.users().resume();
    }

    private static void awaitOneGroup(Scene scene) {
        scene.awaitVoters(scene.nodes().size());
        scene.awaitAlike();
        Patience.await(
                "all nodes show what was acknowledged",
                () -> Audit.of(scene.ledger(), scene.nodes(), scene.users().accounts())
                        .lost()
                        .isEmpty());
    }

    private static void startWithSeeds(Scene scene, NodeProcess node) throws IOException {
        node.move(node.site(), seeds(scene, node));
        node.start();
    }

    private static List<String> seeds(Scene scene, NodeProcess node) {
        return List.of(scene.others(node).stream()
                .map(other -> other.site().seed())
                .collect(Collectors.joining(",", "--seed-nodes=", "")));
    }

    @Override
    public boolean needsOwnCluster() {
        return true;
    }

    @Override
    public Pattern words() {
        return Pattern.compile("went on alone|is set aside");
    }
}
