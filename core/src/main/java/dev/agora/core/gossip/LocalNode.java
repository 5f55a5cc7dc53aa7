package dev.agora.core.gossip;

import dev.agora.core.gossip.engine.GossipConfig;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import java.util.List;

/**
 * This node as it enters gossip: who it is, its addresses, its seeds, and the times of the protocol.
 *
 * @param bind where to listen; port 0 = choose one
 * @param advertise where others reach it; port 0 = the bound one
 * @param seeds those of {@code cluster.seed-nodes}; port 0 = not given
 */
public record LocalNode(
        NodeId node, BootId boot, HostPort bind, HostPort advertise, List<HostPort> seeds, GossipConfig config) {
    /** Copies the list. */
    public LocalNode {
        seeds = List.copyOf(seeds);
    }

    /** The same with another configuration of the protocol. */
    public LocalNode with(GossipConfig other) {
        return new LocalNode(node, boot, bind, advertise, seeds, other);
    }
}
