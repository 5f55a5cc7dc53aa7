package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.util.regex.Pattern;

/** Starts all nodes on fresh copies of their directories, which nobody has synced, and takes the power from all once they take mail. */
final class DisksMovedPowerCut implements DiskFault {
    /** Enough for two that are too large for the log. */
    private static final int MAILS = 80;

    @Override
    public String name() {
        return "disks-moved-power-cut";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        scene.awaitMail(MAILS);
        for (NodeProcess node : scene.nodes()) {
            node.stop();
            Disks.save(node.data());
        }
        for (NodeProcess node : scene.nodes()) {
            Disks.restoreWithoutSync(node.data());
            node.start();
        }
        scene.awaitMail(1);
        PowerCut.restart(scene, scene.nodes());
    }

    @Override
    public Pattern words() {
        return Pattern.compile("copied or restored");
    }
}
