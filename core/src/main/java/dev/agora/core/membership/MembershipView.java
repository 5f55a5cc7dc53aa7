package dev.agora.core.membership;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import java.util.List;
import java.util.Optional;

/** All members known, this node included, in ascending order of node id. */
public record MembershipView(Member self, List<Member> members) {
    /** Copies the list. */
    public MembershipView {
        members = List.copyOf(members);
    }

    /** One member by id. */
    public Optional<Member> member(NodeId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }

    /** Members that are alive or only suspected, this node included. */
    public List<Member> live() {
        return members.stream().filter(member -> member.state().isLive()).toList();
    }

    /** The live members except this node. */
    public List<Member> livePeers() {
        return live().stream().filter(member -> !member.id().equals(self.id())).toList();
    }

    /** The same without the members of other clusters, which gossip shows when they have the same key. Who names no cluster yet stays. */
    public MembershipView ownCluster() {
        Optional<ClusterId> own = self.metadata().cluster();
        return own.isEmpty()
                ? this
                : new MembershipView(
                        self,
                        members.stream()
                                .filter(member -> member.metadata()
                                        .cluster()
                                        .or(() -> own)
                                        .equals(own))
                                .toList());
    }

    /** Those of these nodes that are no members. Membership is not stored, so a node that was down when all others started is among them. */
    public List<NodeId> unseen(List<NodeId> nodes) {
        return nodes.stream().filter(node -> member(node).isEmpty()).toList();
    }
}
