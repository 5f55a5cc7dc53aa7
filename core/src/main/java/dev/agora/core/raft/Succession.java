package dev.agora.core.raft;

import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.runtime.SoleThread;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Elects a new leader at once when the leader's process has died. Anything less, such as silence, is left to Ratis and its election timeout. An election is safe at any time, also a needless one, because
 * this log never reads by leases. The voters begin one after another, by node id, so that they do not split the votes. Safe for all threads.
 */
final class Succession {
    private static final Logger log = LoggerFactory.getLogger(Succession.class);
    private final NodeId self;
    private final Supplier<LogStatus> status;
    private final Consumer<NodeId> election;
    private final Duration stagger;
    private final SoleThread worker = new SoleThread("raft-succession");

    /**
     * Watches over the leader in the name of {@code self}.
     *
     * @param status state of the log on this node
     * @param election begins an election as the successor of a leader
     * @param stagger time that a voter gives to the one before it; enough for an election on a busy machine
     */
    Succession(NodeId self, Supplier<LogStatus> status, Consumer<NodeId> election, Duration stagger) {
        this.self = self;
        this.status = status;
        this.election = election;
        this.stagger = stagger;
    }

    /** Takes note that the process of {@code node} has died; does not block. */
    void died(NodeId node) {
        LogStatus seen = status.get();
        if (follows(seen, node)) {
            worker.start(() -> succeed(node, seen));
        }
    }

    private static boolean follows(LogStatus status, NodeId leader) {
        return status.role() == LogStatus.Role.FOLLOWER
                && status.leader().filter(leader::equals).isPresent();
    }

    private void succeed(NodeId leader, LogStatus seen) {
        List<NodeId> heirs =
                seen.voters().stream().filter(voter -> !voter.equals(leader)).toList();
        int rank = heirs.indexOf(self);
        if (rank < 0) {
            return;
        }
        LockSupport.parkNanos(stagger.multipliedBy(rank).toNanos());
        LogStatus now = status.get();
        if (now.term() == seen.term() && follows(now, leader)) {
            log.info("the process of node {}, the leader, has died; this node asks for votes", leader);
            election.accept(leader);
        }
    }
}
