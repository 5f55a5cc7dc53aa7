package dev.agora.core.membership;

import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.util.List;

/**
 * How far the voters are from losing their majority.
 *
 * @param live voters that are alive and hold the data
 * @param needed the majority; 0 while no voters are known
 * @param spare voters that may still fail before no majority has room for mail; below 0 when that is so already
 */
public record Quorum(int live, int needed, int spare) {
    /** Counts by what the members say of themselves. */
    public static Quorum of(List<NodeId> voters, MembershipView view) {
        List<NodeMetadata> live = view.filledReplicas().stream()
                .filter(member -> member.state() == MemberState.ALIVE && voters.contains(member.id()))
                .map(Member::metadata)
                .toList();
        int cramped = (int) live.stream().filter(NodeMetadata::isShortOfSpace).count();
        int needed = voters.isEmpty() ? 0 : voters.size() / 2 + 1;
        return new Quorum(live.size(), needed, live.size() - cramped - needed);
    }
}
