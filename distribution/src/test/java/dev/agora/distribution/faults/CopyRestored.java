package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Restores a copy of a follower's directory that is older than mail which the follower acknowledged, and starts it with the one node that slept
 * meanwhile. These two are a majority, and neither has that mail; the leader, which has it, returns later.
 */
final class CopyRestored implements Fault {
    private static final int MAILS_AFTER_COPY = 40;
    private static final Duration WITHOUT_LEADER = Duration.ofSeconds(40);

    @Override
    public String name() {
        return "copy-restored";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess leader = scene.leader();
        List<NodeProcess> followers = scene.others(leader);
        NodeProcess restored = followers.getFirst();
        NodeProcess asleep = followers.getLast();

        restored.stop();
        Disks.save(restored.data());
        restored.start();
        scene.awaitCaughtUp(restored);
        asleep.stop();
        scene.awaitMail(MAILS_AFTER_COPY);
        leader.kill();
        restored.kill();
        Disks.restore(restored.data());
        restored.start();
        asleep.start();
        scene.pause(WITHOUT_LEADER);
        leader.start();
        scene.mark();
    }

    @Override
    public Pattern words() {
        return Pattern.compile("(?i)doubt|abstain|aside");
    }
}
