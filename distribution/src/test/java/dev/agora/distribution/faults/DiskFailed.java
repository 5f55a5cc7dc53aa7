package dev.agora.distribution.faults;

import dev.agora.distribution.LoopDisk;
import dev.agora.distribution.NodeProcess;
import java.time.Duration;
import java.util.regex.Pattern;

/** Lets all reads and writes of the leader's disk fail under the running process. The others must take mail meanwhile; after 15 s the machine is restarted. */
final class DiskFailed implements DiskFault {
    private static final Duration FAILED = Duration.ofSeconds(15);

    @Override
    public String name() {
        return "disk-failed";
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess victim = scene.leader();
        LoopDisk disk = DiskFault.disk(victim);
        disk.fail();
        scene.mark();
        scene.pause(FAILED);
        if (!scene.first().isDone()) {
            scene.blame("no mail was taken while the disk failed");
        }
        victim.kill();
        disk.remount();
        victim.start();
        scene.awaitCaughtUp(victim);
    }

    @Override
    public Pattern words() {
        return Pattern.compile("Input/output error");
    }
}
