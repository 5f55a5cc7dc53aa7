package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.SmallDisks;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Fills the disks of one node, the leader, or of all nodes, while mail comes in, and makes room again. */
final class DiskFull implements DiskFault {
    private static final Duration FULL = Duration.ofSeconds(15);

    private final boolean strikesAll;

    /** Fills all disks or only the leader's. */
    DiskFull(boolean strikesAll) {
        this.strikesAll = strikesAll;
    }

    @Override
    public String name() {
        return strikesAll ? "disks-full" : "disk-full";
    }

    @Override
    public void strike(Scene scene) throws Exception {
        List<NodeProcess> victims = strikesAll ? scene.nodes() : List.of(scene.leader());
        for (NodeProcess victim : victims) {
            fill(victim);
        }
        if (!strikesAll) {
            scene.mark();
        }
        scene.pause(FULL);
        for (NodeProcess victim : victims) {
            free(victim);
        }
        if (strikesAll) {
            scene.mark();
        }
    }

    static void fill(NodeProcess node) throws IOException {
        SmallDisks.fill(filler(node));
    }

    static void free(NodeProcess node) throws IOException {
        Files.delete(filler(node));
        // Btrfs shows the room only after a commit, and these disks put theirs off.
        Tool.run("sync", "--file-system", node.data().toString());
    }

    private static Path filler(NodeProcess node) {
        return node.data().resolve("filler");
    }

    @Override
    public Pattern words() {
        return Pattern.compile("(?i)disk|space|room");
    }
}
