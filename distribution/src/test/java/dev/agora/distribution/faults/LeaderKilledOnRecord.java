package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import java.time.Duration;
import java.util.regex.Pattern;

/** Kills the leader while clients change and read one mailbox on all nodes; what they saw must be linearizable. */
final class LeaderKilledOnRecord implements Fault {
    private static final int CLIENTS = 4;
    private static final Duration CALM = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "linearizability";
    }

    @Override
    public void strike(Scene scene) throws Exception {
        try (var _ = new HistoryRecording(scene, CLIENTS)) {
            scene.pause(CALM);
            NodeProcess leader = scene.leader();
            leader.kill();
            scene.mark();
            scene.awaitMail(3);
            leader.start();
            scene.awaitCaughtUp(leader);
            scene.pause(CALM);
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("(?i)leader");
    }
}
