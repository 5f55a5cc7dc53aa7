package dev.agora.core.gossip.engine;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;

/**
 * What is known of a peer; the unit that gossip spreads.
 *
 * @param start which start of its process
 * @param address where it hears gossip
 * @param incarnation rises only when the peer refutes or stops
 * @param status its status
 * @param accuser node id of the one who suspected or convicted it, 0 = nobody
 * @param description what it says of itself, or nothing in a short rumour
 */
public record PeerFact(
        PeerStart start, HostPort address, long incarnation, MemberState status, int accuser, Description description) {
    /** Its node id. */
    public NodeId id() {
        return start.id();
    }

    PeerFact withStatus(MemberState changed, int by) {
        return new PeerFact(start, address, incarnation, changed, by, description);
    }

    PeerFact withDescription(Description changed) {
        return new PeerFact(start, address, incarnation, status, accuser, changed);
    }

    /** The same without its description. */
    PeerFact brief() {
        return withDescription(Description.NONE);
    }

    /** Whether this fact of a node that is not live holds against {@code claim}, which says that the node lives. */
    boolean overrules(PeerFact claim) {
        return isOfSameStart(claim)
                ? status.isFinal() || incarnation >= claim.incarnation
                : start.epoch() >= claim.start.epoch();
    }

    boolean isOfSameStart(PeerFact other) {
        return start.boot().equals(other.start.boot());
    }

    /** Position and status, not who accused: equal views hash equally. */
    long hash() {
        long hash = Mixing.mix(start.boot().high() ^ id().value());
        hash = Mixing.mix(hash ^ start.boot().low());
        hash = Mixing.mix(hash + start.epoch());
        hash = Mixing.mix(hash + incarnation);
        hash = Mixing.mix(hash + status.number());
        return Mixing.mix(hash + description.version());
    }
}
