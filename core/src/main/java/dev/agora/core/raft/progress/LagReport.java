package dev.agora.core.raft.progress;

import dev.agora.core.membership.Membership;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;

/** Tells the other nodes that this replica is behind them, so that they do not count on it (ADR 94). Confined to the lane of {@link ProgressWatch}. */
final class LagReport {
    private final Membership membership;
    private Lag lag = new Lag();
    private boolean isBehind;

    LagReport(Membership membership) {
        this.membership = membership;
    }

    /**
     * Takes a look. A replica that is not open confirms no entry, so it counts as one that has none.
     *
     * @param isHindered whether the node is cut off, or lags by its own log. Gossip alone proves nothing: an old copy may have applied more.
     */
    void look(boolean isHindered, boolean isOpen, long nowNanos) {
        if (!isHindered) {
            lag = new Lag();
        }
        boolean now = isHindered && lagsInGossip(isOpen, nowNanos);
        if (now != isBehind) {
            isBehind = now;
            membership.describe(metadata -> metadata.withBehind(now));
        }
    }

    /** The last entry that another node has applied, as gossip says; 0 when it says nothing. */
    long appliedBy(NodeId node) {
        return membership.view().livePeers().stream()
                .filter(member -> member.id().equals(node))
                .mapToLong(member -> member.metadata().appliedIndex())
                .findAny()
                .orElse(0);
    }

    private boolean lagsInGossip(boolean isOpen, long nowNanos) {
        MembershipView view = membership.view();
        NodeMetadata own = view.self().metadata();
        long furthest = view.live().stream()
                .mapToLong(member -> member.metadata().appliedIndex())
                .max()
                .orElse(0);
        return own.replica() != ReplicaKind.NONE && lag.isBehind(furthest, isOpen ? own.appliedIndex() : 0, nowNanos);
    }
}
