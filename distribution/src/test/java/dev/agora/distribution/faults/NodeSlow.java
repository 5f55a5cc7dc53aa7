package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * Lets the leader, or a follower, run for 10 ms in each 300 for 30 s, as a container does that has used up its share of the processors. It is never silent for
 * long enough to be given up.
 */
final class NodeSlow implements Fault {
    private static final Duration TIME = Duration.ofSeconds(30);
    private static final String THROTTLE = "while kill -STOP $0; do sleep 0.29; kill -CONT $0; sleep 0.01; done";

    private final boolean strikesLeader;

    NodeSlow(boolean strikesLeader) {
        this.strikesLeader = strikesLeader;
    }

    @Override
    public String name() {
        return strikesLeader ? "slow-leader" : "slow-follower";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess leader = scene.leader();
        NodeProcess victim = strikesLeader ? leader : scene.others(leader).getFirst();
        try (OldReads reads = new OldReads(scene.others(victim).getLast(), victim)) {
            Process throttle = new ProcessBuilder("sh", "-c", THROTTLE, Long.toString(victim.pid())).start();
            try {
                scene.mark();
                reads.compare(scene, TIME);
            } finally {
                throttle.destroy();
                throttle.waitFor();
                victim.signal("CONT");
            }
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("behind the others|SUSPECT|leads no more");
    }
}
