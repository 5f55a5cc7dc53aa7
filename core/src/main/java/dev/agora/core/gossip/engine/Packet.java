package dev.agora.core.gossip.engine;

import java.util.List;

/**
 * One message and the facts that ride on it.
 *
 * @param cluster the tag of the sender's cluster; 0 while it has none, and from versions before ADR 148
 */
public record Packet(GossipMessage message, List<PeerFact> facts, int cluster) {
    /** Copies the list. */
    public Packet {
        facts = List.copyOf(facts);
    }
}
