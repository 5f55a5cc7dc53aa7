package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Turns over one bit of the running leader's log, in entries that have left its memory and that a follower still needs. */
final class LeadersLogDamaged implements Fault {
    private static final Pattern CLOSED = Pattern.compile("raft/[^/]+/current/log_\\d+-\\d+");

    /** Mails that lie in the log itself, and fill a segment with few entries. */
    private static final int CHARACTERS = 60_000;

    private static final int AT_ONCE = 40;

    /** The leader keeps in memory the first two that the follower lacks, and the latest ones. */
    private static final int SEGMENTS = 7;

    @Override
    public String name() {
        return "bit-flipped-in-leaders-log";
    }

    @Override
    public boolean isDear() {
        return true;
    }

    @Override
    public boolean needsOwnCluster() {
        return true;
    }

    /** After a snapshot the follower would get that instead of the damaged entries. */
    @Override
    public void prepare(List<NodeProcess> nodes) {
        nodes.forEach(node -> node.environment("AGORA_RAFT_SNAPSHOT_ENTRIES", "100000"));
    }

    @Override
    public void strike(Scene scene) throws Exception {
        NodeProcess leader = scene.leader();
        NodeProcess follower = scene.others(leader).getFirst();
        follower.stop();
        List<Path> segments = new ArrayList<>();
        while (segments.size() < SEGMENTS) {
            segments.add(nextSegment(scene, leader));
        }
        Path missed = segments.get(SEGMENTS / 2);
        String name = leader.data().relativize(missed).toString();
        scene.tell(Disks.flipBit(leader.data(), Pattern.compile(Pattern.quote(name)), scene.random()));
        List<Long> printed = LogWords.sizes(List.of(leader));
        scene.mark();
        follower.start();
        Patience.await(
                "the leader reads the damage",
                () -> !LogWords.find(List.of(leader), printed, words()).isEmpty());
        scene.awaitCaughtUp(follower);
    }

    /** Delivers mail until the log closes another segment. */
    private static Path nextSegment(Scene scene, NodeProcess leader) throws Exception {
        List<Path> known = Disks.find(leader.data(), CLOSED);
        while (true) {
            scene.deliverAtOnce(AT_ONCE, CHARACTERS);
            for (Path segment : Disks.find(leader.data(), CLOSED)) {
                if (!known.contains(segment)) {
                    return segment;
                }
            }
        }
    }

    @Override
    public Pattern words() {
        return Pattern.compile("the log cannot be written or read");
    }
}
