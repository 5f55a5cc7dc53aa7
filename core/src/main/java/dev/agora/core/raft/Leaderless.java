package dev.agora.core.raft;

import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says why a group has no leader, as far as membership tells. Pure. */
final class Leaderless {
    /** A vote is written to the disks of both sides, so slow disks can make each election outlast its timeout. */
    private static final String REMEDY =
            "; enough of them live, but one whose data is damaged or in doubt gives no vote: see what each says of itself."
                    + " Else look at their disks and the links between them, or raise raft.election-timeout";

    private Leaderless() {}

    /** @param lasts whether several elections should have been over by now */
    static String words(List<NodeId> voters, MembershipView view, boolean lasts) {
        Optional<NodeId> leader = view.self().metadata().shutOutBy();
        if (leader.isPresent()) {
            return "this node hears node " + leader.get()
                    + ", the leader, and cannot call it: let TCP pass from here to cluster.rpc-port there";
        }
        List<NodeId> live = view.members().stream()
                .filter(member -> member.state() == MemberState.ALIVE && member.hasReplica() && !isEmpty(member, view))
                .map(Member::id)
                .toList();
        List<NodeId> missing = voters.stream()
                .filter(voter ->
                        !live.contains(voter) && !voter.equals(view.self().id()))
                .toList();
        boolean isMajority = 2 * (voters.size() - missing.size()) > voters.size();
        String group = ("the voters " + list(voters)).strip(); // A closed replica names none.
        String absent = missing.isEmpty() ? "" : "; missing: " + list(missing);
        if (!isMajority) {
            return "no majority of " + group + " is in sight" + absent + present(missing, view);
        }
        if (!view.self().hasReplica()) {
            return "no leader answers this front end in time" + absent + "; look at its links to " + group
                    + ", and at their own status";
        }
        return group + " have no leader yet" + absent + (lasts ? REMEDY : "");
    }

    /** A voter that came back as a front end, or without its data, lives and gives no vote. */
    private static String present(List<NodeId> missing, MembershipView view) {
        StringBuilder words = new StringBuilder();
        for (Member member : view.live()) {
            if (missing.contains(member.id()) && !member.hasReplica()) {
                words.append(
                        "; node " + member.id()
                                + " runs with cluster.replica = none: start it as a voter again, and take it out by 'agora cluster leave'");
            } else if (missing.contains(member.id()) && isEmpty(member, view)) {
                words.append(
                        "; node " + member.id() + " runs without its data, and has no vote until there is a leader");
            }
        }
        return words.toString();
    }

    private static boolean isEmpty(Member member, MembershipView view) {
        return member.metadata().cluster().isEmpty()
                && view.self().metadata().cluster().isPresent();
    }

    private static String list(List<NodeId> nodes) {
        return nodes.stream().map(NodeId::toString).collect(Collectors.joining(", "));
    }
}
