package dev.agora.core.node.replica;

import dev.agora.core.config.AgoraConfig;
import dev.agora.core.config.ClusterConfig;
import dev.agora.core.model.HostPort;
import dev.agora.core.raft.RaftNodeSettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** A node's part in replication, from its settings. */
public final class RaftSetup {
    /** A slow heartbeat spares gossip. Joining, which takes several beats, and noticing a lost leader must not wait for it. */
    private static final Duration SLOWEST_BEAT = Duration.ofSeconds(1);

    private RaftSetup() {}

    /** The settings that replication needs. */
    public static RaftNodeSettings settings(AgoraConfig config) {
        ClusterConfig cluster = config.cluster();
        return new RaftNodeSettings(
                new HostPort(cluster.bindAddr(), cluster.rpcPort().number()),
                cluster.replica(),
                cluster.expect(),
                Collections.min(List.of(cluster.heartbeat(), SLOWEST_BEAT)),
                config.rpc().inactivityTimeout(),
                config.raft());
    }
}
