package dev.agora.core.gossip.engine;

import dev.agora.core.model.HostPort;
import java.util.ArrayList;
import java.util.List;

/** Collects the effects of one step. Confined to the gossip lane. */
final class Outbox {
    private final List<Effects.Send> sends = new ArrayList<>();
    private final List<PeerChange> changes = new ArrayList<>();
    private boolean resolveSeeds;
    private int cluster;

    /** Gives all later packets this tag. */
    void tag(int own) {
        cluster = own;
    }

    void send(HostPort to, GossipMessage message, List<PeerFact> facts) {
        sends.add(new Effects.Send(to, new Packet(message, facts, cluster)));
    }

    /** Sends facts, and asks for none in return. */
    void tell(HostPort to, List<PeerFact> facts) {
        send(to, new GossipMessage.News(List.of()), facts);
    }

    void report(PeerChange change) {
        changes.add(change);
    }

    void resolveSeeds() {
        resolveSeeds = true;
    }

    Effects drain() {
        Effects effects = new Effects(sends, changes, resolveSeeds);
        sends.clear();
        changes.clear();
        resolveSeeds = false;
        return effects;
    }
}
