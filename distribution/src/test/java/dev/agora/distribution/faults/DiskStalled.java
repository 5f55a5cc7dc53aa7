package dev.agora.distribution.faults;

import dev.agora.distribution.LoopDisk;
import dev.agora.distribution.NodeProcess;
import java.time.Duration;
import java.util.regex.Pattern;

/** Lets each write to the disk of the leader, or of a follower, wait for 30 s, as a network volume may. The process runs on, and the others must take mail meanwhile. */
final class DiskStalled implements DiskFault {
    private static final Duration STALL = Duration.ofSeconds(30);

    private final boolean strikesLeader;

    DiskStalled(boolean strikesLeader) {
        this.strikesLeader = strikesLeader;
    }

    @Override
    public String name() {
        return strikesLeader ? "disk-stalled-leader" : "disk-stalled-follower";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess leader = scene.leader();
        NodeProcess victim = strikesLeader ? leader : scene.others(leader).getFirst();
        LoopDisk disk = DiskFault.disk(victim);
        try (OldReads reads = new OldReads(scene.others(victim).getLast(), victim)) {
            disk.stall();
            try {
                scene.mark();
                reads.compare(scene, STALL);
                if (!scene.first().isDone()) {
                    scene.blame("no mail was taken while the disk stalled");
                }
            } finally {
                disk.resume();
            }
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("completed no write");
    }
}
