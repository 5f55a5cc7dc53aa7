package dev.agora.distribution.faults;

import dev.agora.distribution.NodeProcess;
import dev.agora.distribution.Patience;
import dev.agora.distribution.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Kills the leader of a quiet cluster, and cuts the power of the others when they have elected the next. An election renames files: that of the vote, and the
 * log's last segment.
 *
 * @param isAtVote whether the power fails before the first entry of the new term is written, or after some mail
 */
record ElectionPowerCut(boolean isAtVote) implements DiskFault {
    private static final int MAILS = 5;

    /** By then a node has noted how far its log is. On ext4 that would sync the vote too. */
    private static final Duration QUIET = Duration.ofSeconds(3);

    @Override
    public String name() {
        return isAtVote ? "power-cut-after-vote" : "power-cut-after-election";
    }

    @Override
    public void prepare(List<NodeProcess> nodes) throws IOException {
        DiskFault.super.prepare(nodes);
        IoErrors.preload(nodes);
    }

    @Override
    public void strike(Scene scene) throws IOException, InterruptedException {
        scene.users().hold();
        NodeProcess leader = scene.leader();
        List<NodeProcess> voters = scene.others(leader);
        List<Long> printed = LogWords.sizes(voters);
        long oldTerm = storedTerm(leader);
        scene.pause(QUIET);
        for (NodeProcess voter : voters) {
            Tool.run("sync", "--file-system", voter.data().toString());
            if (isAtVote) {
                IoErrors.begin(
                        voter, IoErrors.POWER_CUT_AT_OPEN, voteFile(voter).getParent() + "/log_inprogress");
            }
        }
        leader.kill();
        scene.users().resume();
        if (isAtVote) {
            Patience.await("a new term begins", () -> !voters.stream().allMatch(NodeProcess::isRunning));
        } else {
            scene.awaitMail(MAILS);
        }
        for (NodeProcess voter : voters) {
            voter.kill();
            IoErrors.end(voter);
        }
        PowerCut.restart(scene, scene.nodes());
        scene.awaitVoters(nodes());
        if (storedTerm(scene.leader()) == oldTerm + 1) {
            scene.blame("votes were forgotten: a leader was elected twice in term " + (oldTerm + 1));
        }
        String doubt = LogWords.find(voters, printed, Pattern.compile("may lack entries|is set aside"));
        if (!doubt.isEmpty()) {
            scene.blame("a power cut was taken for damage: " + doubt);
        }
    }

    private static Path voteFile(NodeProcess node) throws IOException {
        return Patience.find(
                "node " + node.id() + " has a vote",
                () -> Disks.find(node.data(), Pattern.compile("raft/.*/raft-meta")).stream()
                        .findFirst());
    }

    private static long storedTerm(NodeProcess node) throws IOException {
        return Long.parseLong(Files.readString(voteFile(node)).replaceFirst("(?s).*term=(\\d+).*", "$1"));
    }

    @Override
    public Pattern words() {
        return Pattern.compile("store opened");
    }
}
