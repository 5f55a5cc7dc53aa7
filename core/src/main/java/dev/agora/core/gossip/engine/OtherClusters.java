package dev.agora.core.gossip.engine;

import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Keeps another cluster with the same key from taking the node ids of this one. The two meet when a node of one gets the address of a stopped node of the other.
 * Their nodes would else settle who bears each id, and the losers would end (ADR 148). Confined to the gossip lane.
 */
final class OtherClusters {
    /** Seeds and dead replicas are pinged more often than that. */
    private static final int MEMORY_HEARTBEATS = 40;

    private final Prober.Parts parts;
    private final Prober prober;
    private final Strangers strangers;
    private int own;
    private Optional<HostPort> refuser = Optional.empty();
    private long refusedNanos;

    OtherClusters(Prober.Parts parts, Prober prober, Strangers strangers) {
        this.parts = parts;
        this.prober = prober;
        this.strangers = strangers;
        noteOwn();
    }

    /** Reads this node's cluster from what it says of itself. */
    void noteOwn() {
        own = clusterOf(parts.self().fact());
        parts.outbox().tag(own);
        parts.self().noteCluster(own != 0);
    }

    /** What the engine may take of a datagram: nothing if its sender is another cluster's node with an id that is in use here, else all but the facts about such nodes. */
    Optional<GossipEvent.Received> screen(GossipEvent.Received came, long nowNanos) {
        Packet packet = came.packet();
        boolean isForeign = isForeign(packet.cluster());
        if (isForeign && packet.message() instanceof GossipMessage.Nack(long nonce) && prober.isContact(nonce)) {
            refuser = Optional.of(came.from());
            refusedNanos = nowNanos;
            return Optional.empty();
        }
        if (isForeign && isNamesake(came.origin(), came.boot())) {
            if (packet.message() instanceof GossipMessage.Ping(long nonce) && strangers.admit(came.boot())) {
                parts.outbox().send(came.from(), new GossipMessage.Nack(nonce), List.of());
            }
            return Optional.empty();
        }
        refuser = refuser.filter(address -> !address.equals(came.from()));
        List<PeerFact> harmless = packet.facts().stream()
                .filter(fact -> !displaces(fact) && !(isForeign && removes(fact)))
                .toList();
        Packet rest = new Packet(packet.message(), harmless, packet.cluster());
        return Optional.of(new GossipEvent.Received(came.from(), came.origin(), came.boot(), came.counter(), rest));
    }

    /** Where a node has lately refused this one. */
    Optional<HostPort> refuser(long nowNanos) {
        return refuser.filter(_ ->
                nowNanos - refusedNanos < MEMORY_HEARTBEATS * parts.config().heartbeatNanos());
    }

    /** Word of this node's own id passes: it must claim an epoch above that start, or the teller never takes it in. */
    private boolean displaces(PeerFact fact) {
        return !fact.id().equals(parts.self().id())
                && isNamesake(fact.id(), fact.start().boot())
                && isForeign(clusterOf(fact));
    }

    /** An operator who removes a node there must not end the one that has its id here. */
    private boolean removes(PeerFact fact) {
        return fact.status() == MemberState.LEFT && isBorne(fact.id(), fact::isOfSameStart);
    }

    private boolean isForeign(int cluster) {
        return own != 0 && cluster != 0 && cluster != own;
    }

    private boolean isNamesake(NodeId id, BootId boot) {
        return isBorne(id, member -> !member.start().boot().equals(boot));
    }

    /** Whether a live node of this cluster has the id, and {@code fits}. */
    private boolean isBorne(NodeId id, Predicate<PeerFact> fits) {
        return id.equals(parts.self().id())
                ? fits.test(parts.self().fact())
                : parts.table()
                        .findLive(id)
                        .filter(fits)
                        .filter(peer -> clusterOf(peer) == own)
                        .isPresent();
    }

    private int clusterOf(PeerFact fact) {
        Description said = fact.description();
        return said.isPresent() ? parts.config().clusterOf().applyAsInt(said.bytes()) : 0;
    }
}
