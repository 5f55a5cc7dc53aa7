package dev.agora.core.gossip.engine;

import com.google.protobuf.ByteString;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;

/** What this node says of itself. Confined to the gossip lane. */
final class Self {
    private PeerFact fact;
    private Claim claim = Claim.NONE;
    private boolean hasCluster;

    Self(PeerStart start, HostPort advertised, ByteString description) {
        this.fact = new PeerFact(start, advertised, 0, MemberState.ALIVE, 0, new Description(1, description));
    }

    PeerFact fact() {
        return fact;
    }

    NodeId id() {
        return fact.id();
    }

    Claim claim() {
        return claim;
    }

    /** The claim that counts against a namesake. Empty nodes know each other too, and must not oust a member of a cluster. */
    Claim shownClaim() {
        return claim == Claim.KNOWN && !hasCluster ? Claim.SERVING : claim;
    }

    void noteCluster(boolean isThere) {
        hasCluster = isThere;
    }

    /** A claim never gets worse. */
    void earn(Claim earned) {
        claim = earned.compareTo(claim) > 0 ? earned : claim;
    }

    void describe(ByteString bytes) {
        fact = fact.withDescription(new Description(fact.description().version() + 1, bytes));
    }

    /** Rises above an incarnation under which this node was accused. */
    void refute(long accusedIncarnation) {
        long incarnation = Math.max(fact.incarnation(), accusedIncarnation) + 1;
        fact = new PeerFact(fact.start(), fact.address(), incarnation, fact.status(), 0, fact.description());
    }

    void become(MemberState status) {
        refute(fact.incarnation());
        fact = fact.withStatus(status, 0);
    }

    void claimEpochAbove(long epoch) {
        fact = new PeerFact(
                fact.start().withEpoch(Math.max(fact.start().epoch(), epoch) + 1),
                fact.address(),
                fact.incarnation(),
                fact.status(),
                0,
                fact.description());
    }
}
