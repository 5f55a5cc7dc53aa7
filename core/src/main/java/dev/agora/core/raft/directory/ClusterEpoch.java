package dev.agora.core.raft.directory;

import dev.agora.core.model.ClusterId;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroupId;

/** One epoch of a cluster's log. Each has a Raft group of its own, so that a replica of an earlier epoch cannot vote in a later one. */
public record ClusterEpoch(ClusterId cluster, long epoch) {
    /** Names the group's directory. */
    public UUID uuid() {
        return new UUID(cluster.high(), cluster.low() ^ epoch);
    }

    /** The Raft group of this epoch. */
    public RaftGroupId groupId() {
        return RaftGroupId.valueOf(uuid());
    }
}
