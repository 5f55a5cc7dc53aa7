package dev.agora.core.membership;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The members that gossip knows, this node included, in ascending order of node id. Gossip also shows the nodes of other clusters with the same key. They are
 * no members here, and count only for those who ask for {@link #withOtherClusters}.
 *
 * @param members those of this node's cluster and those that name no cluster yet; all while this node has none
 * @param inSight those of any cluster
 */
public record MembershipView(Member self, List<Member> members, List<Member> inSight) {
    /** Copies the lists. */
    public MembershipView {
        members = List.copyOf(members);
        inSight = List.copyOf(inSight);
    }

    /** The view of a node that sees these nodes. */
    public MembershipView(Member self, List<Member> inSight) {
        this(
                self,
                inSight.stream()
                        .filter(member -> mayBelongTogether(self, member))
                        .toList(),
                inSight);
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

    /** The live peers that keep a replica. Gossip knows them also while this node's log is closed. */
    public List<NodeId> otherReplicas() {
        return livePeers().stream().filter(Member::hasReplica).map(Member::id).toList();
    }

    /** Whether a member is known, and {@linkplain NodeMetadata#takesMail takes mail} by what it last said. */
    public boolean takesMail(NodeId node) {
        return member(node).filter(member -> member.metadata().takesMail()).isPresent();
    }

    /** Whether a member says that it cannot call the leader (ADR 147). */
    public boolean isShutOut(NodeId node) {
        return member(node).flatMap(member -> member.metadata().shutOutBy()).isPresent();
    }

    /** The replicas that gossip calls down. One may have lost only its datagrams, and still answer calls. */
    public List<NodeId> downReplicas() {
        return members.stream()
                .filter(member -> member.state() == MemberState.DOWN && member.hasReplica())
                .map(Member::id)
                .toList();
    }

    /** This view with the nodes of other clusters as members, for those who must reach them or tell clusters apart. */
    public MembershipView withOtherClusters() {
        return new MembershipView(self, inSight, inSight);
    }

    /** Those of these nodes that are no members. Membership is not stored, so a node that was down when all others started is among them. */
    public List<NodeId> unseen(List<NodeId> nodes) {
        return nodes.stream().filter(node -> member(node).isEmpty()).toList();
    }

    private static boolean mayBelongTogether(Member one, Member other) {
        Optional<ClusterId> own = one.metadata().cluster();
        Optional<ClusterId> theirs = other.metadata().cluster();
        return own.isEmpty() || theirs.isEmpty() || own.equals(theirs);
    }
}
