package dev.agora.core.node.replica;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.ClusterConfig;
import dev.agora.core.model.HostPort;
import dev.agora.core.raft.RaftNodeSettings;

/** A node's part in replication, from its settings. */
public final class RaftSetup {
    private RaftSetup() {}

    /** The settings that replication needs. */
    public static RaftNodeSettings settings(AgoraConfig config) {
        ClusterConfig cluster = config.cluster();
        return new RaftNodeSettings(
                new HostPort(cluster.bindAddr(), cluster.rpcPort().number()),
                cluster.replica(),
                cluster.expect(),
                cluster.heartbeat(),
                config.rpc().inactivityTimeout(),
                config.raft());
    }
}
