package dev.agora.core.raft.replication;

import dev.agora.core.raft.log.RatisGroup;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/**
 * Keeps the log of a voter that is being removed from growing longer than those of all who stay. Ratis lets no such voter stand for election, and it gives its vote to no
 * shorter log, so the leader's death could leave nobody to elect (Raft thesis §4.2.2, ADR 110). One for each sender of the leader's log; safe for all threads.
 */
final class LeavingVoter {
    private final RaftServer.Division leader;
    private final RaftPeerId follower;
    /** A new leader forgets the former voters with its first entry, though the change may still be taken back. */
    private final boolean wasFormerVoter;

    LeavingVoter(RaftServer.Division leader, RaftPeerId follower) {
        this.leader = leader;
        this.follower = follower;
        this.wasFormerVoter = isFormerVoter(leader.getRaftConf());
    }

    /** The index of the last entry that may be sent to the follower now; {@link Long#MAX_VALUE} unless it is being removed. */
    long lastSendable() {
        RaftConfiguration group = leader.getRaftConf();
        if (!(wasFormerVoter || isFormerVoter(group))
                || isAmong(group.getCurrentPeers())
                || isAmong(group.getCurrentPeers(RaftPeerRole.LISTENER))) {
            return Long.MAX_VALUE;
        }
        return group.getCurrentPeers().size() == 1
                ? leader.getRaftLog().getFlushIndex()
                : RatisGroup.flushedByVoters(leader).values().stream().reduce(0L, Math::max);
    }

    /** The first ones of the entries, as far as they may be sent; perhaps none. */
    List<LogEntryProto> sendable(List<LogEntryProto> entries) {
        RaftConfiguration group = leader.getRaftConf();
        // A change is in the log a moment before Ratis goes by it.
        long known = group.getPreviousPeers().isEmpty() ? group.getLogEntryIndex() : Long.MAX_VALUE;
        long last = lastSendable();
        return entries.stream()
                .takeWhile(entry -> entry.getIndex() <= last
                        && (entry.getIndex() <= known
                                || entry.getConfigurationEntry().getOldPeersCount() == 0))
                .toList();
    }

    private boolean isFormerVoter(RaftConfiguration group) {
        return isAmong(group.getPreviousPeers());
    }

    private boolean isAmong(Collection<RaftPeer> voters) {
        return !voters.isEmpty()
                && voters.stream().anyMatch(voter -> voter.getId().equals(follower));
    }
}
