package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;

/** Lets each sync of all nodes take half a second, and kills the leader. The others must elect and take mail while that lasts. */
final class DisksSlow implements IoFault {
    private static final int MAILS = 40;

    @Override
    public String name() {
        return "disks-slow";
    }

    @Override
    public void strike(Scene scene) throws IOException {
        for (NodeProcess node : scene.nodes()) {
            IoErrors.begin(node, IoErrors.SLOW);
        }
        NodeProcess leader = scene.leader();
        leader.kill();
        scene.mark();
        try {
            scene.awaitMail(MAILS);
        } finally {
            for (NodeProcess node : scene.nodes()) {
                IoErrors.end(node);
            }
            leader.start();
        }
        scene.awaitCaughtUp(leader);
    }
}
