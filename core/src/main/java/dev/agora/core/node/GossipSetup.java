package dev.agora.core.node;

import dev.agora.core.config.ClusterConfig;
import dev.agora.core.gossip.LocalNode;
import dev.agora.core.gossip.engine.GossipConfig;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.Release;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.store.command.LogFormats;

/** A node's part in gossip, from its settings. */
final class GossipSetup {
    private GossipSetup() {}

    static LocalNode local(ClusterConfig cluster, Identity identity, BootId boot) {
        return new LocalNode(
                identity.node(),
                boot,
                new HostPort(cluster.bindAddr(), cluster.bindPort().number()),
                new HostPort(cluster.advertiseAddr(), cluster.bindPort().number()),
                cluster.seeds(),
                GossipConfig.lan()
                        .withHeartbeat(cluster.heartbeat())
                        .withPhi(cluster.phiSuspect(), cluster.phiConvict()));
    }

    /** What the node says of itself before it has opened its replica. */
    static NodeMetadata metadata(ClusterConfig cluster, Identity identity, HostPort busAddress) {
        return new NodeMetadata(
                        new HostPort(cluster.advertiseAddr(), cluster.rpcPort().number()),
                        busAddress,
                        cluster.replica(),
                        identity.held(),
                        identity.data(),
                        cluster.seeds(),
                        Release.VERSION,
                        LogFormats.CURRENT.highest())
                .withFetching(cluster.replica() != ReplicaKind.NONE) // Until it has looked which files it lacks.
                .withStarting(true);
    }
}
