package dev.agora.core.membership;

import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import java.util.List;

/**
 * How far the voters are from losing their majority.
 *
 * @param live voters that are alive and hold a replica
 * @param needed the majority; 0 while no voters are known
 * @param spare voters that may still fail before no majority keeps up and has room for mail; below 0 when that is so already
 */
public record Quorum(int live, int needed, int spare) {
    /** Counts by what the members say of themselves. */
    public static Quorum of(List<NodeId> voters, MembershipView view) {
        List<NodeMetadata> live = view.members().stream()
                .filter(member -> member.state() == MemberState.ALIVE && voters.contains(member.id()))
                .map(Member::metadata)
                .filter(metadata -> metadata.replica() != ReplicaKind.NONE)
                .toList();
        int unable = (int) live.stream().filter(Quorum::isUnable).count();
        int needed = voters.isEmpty() ? 0 : voters.size() / 2 + 1;
        return new Quorum(live.size(), needed, live.size() - unable - needed);
    }

    /** A node gossips before it has opened its store, and cannot report a lag until then. */
    private static boolean isUnable(NodeMetadata voter) {
        return voter.isShortOfSpace() || voter.isBehind() || voter.coordinator().equals(CoordinatorState.STARTING);
    }
}
