package dev.agora.core.node;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.ClusterConfig;
import dev.agora.core.model.HostPort;
import dev.agora.core.raft.RaftNodeSettings;

/** A node's part in replication, from its settings. */
final class RaftSetup {
    private RaftSetup() {}

    static RaftNodeSettings settings(AgoraConfig config) {
        ClusterConfig cluster = config.cluster();
        return new RaftNodeSettings(
                new HostPort(cluster.bindAddr(), cluster.rpcPort().number()),
                cluster.replica(),
                cluster.seeds(),
                cluster.expect(),
                cluster.heartbeat(),
                config.rpc().inactivityTimeout(),
                config.raft());
    }
}
