package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.io.IOException;
import java.util.regex.Pattern;

/** Restarts a follower with an empty disk on which each sync takes half a second. It must get its copy of the store although the disk stays slow. */
final class SlowJoiner implements IoFault {
    @Override
    public String name() {
        return "slow-joiner";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws IOException {
        NodeProcess leader = scene.leader();
        NodeProcess victim = scene.others(leader).getFirst();
        scene.awaitFile(leader, Pattern.compile("raft/[^/]+/sm/snapshot.*"));
        victim.kill();
        Disks.wipe(victim.data());
        IoErrors.begin(victim, IoErrors.SLOW);
        try {
            scene.mark();
            victim.start();
            scene.awaitCaughtUp(victim);
        } finally {
            IoErrors.end(victim);
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("snapshot at index");
    }
}
