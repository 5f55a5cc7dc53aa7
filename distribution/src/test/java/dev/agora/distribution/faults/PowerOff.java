package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.util.regex.Pattern;

/** Ends all nodes at the same moment without a warning, and starts them again. Their disks lose nothing; {@link PowerCut} does that. */
final class PowerOff implements Fault {
    @Override
    public String name() {
        return "power-off";
    }

    @Override
    public void strike(Scene scene) throws Exception {
        for (NodeProcess node : scene.nodes()) {
            node.signal("KILL");
        }
        for (NodeProcess node : scene.nodes()) {
            node.kill();
        }
        scene.mark();
        for (NodeProcess node : scene.nodes()) {
            node.start();
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("(?i)leader");
    }
}
