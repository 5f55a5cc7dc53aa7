package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Takes the power from any one machine or from all: their processes end, and their disks lose what was not synced. No node may take that for damage. */
final class PowerCut implements DiskFault {
    private final boolean strikesAll;

    PowerCut(boolean strikesAll) {
        this.strikesAll = strikesAll;
    }

    @Override
    public String name() {
        return strikesAll ? "power-cut-all" : "power-cut";
    }

    @Override
    public void strike(Scene scene) throws Exception {
        scene.pauseUpTo(Duration.ofSeconds(8));
        List<NodeProcess> victims = strikesAll ? scene.nodes() : List.of(scene.anyNode());
        restart(scene, victims);
        scene.awaitMail(1);
        for (NodeProcess node : victims) {
            scene.awaitCaughtUp(node);
            if (Files.exists(node.data().resolve("aside"))) {
                scene.blame("node " + node.id() + " has set its data aside");
            }
        }
    }

    /** Takes the power from these machines at once, and starts them again. */
    static void restart(Scene scene, List<NodeProcess> victims) throws IOException {
        victims.forEach(node -> ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly));
        for (NodeProcess node : victims) {
            node.kill();
            DiskFault.disk(node).fail();
            DiskFault.disk(node).remount();
        }
        scene.mark();
        for (NodeProcess node : victims) {
            node.start();
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("store opened");
    }
}
