package dev.agora.core.node.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.membership.CoordinatorState;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.membership.Quorum;
import dev.agora.core.membership.SampleMembers;
import dev.agora.core.model.BootId;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whether new mail finds room on the disks of the cluster, seen from node 1. */
class VoterRoomTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final Member ROOMY_ONE = member(ONE, MemberState.ALIVE, false);

    @Test
    void takesMailWhileAMajorityOfTheVotersHasRoom() {
        assertThat(room(false, member(TWO, MemberState.ALIVE, false), member(THREE, MemberState.ALIVE, true))
                        .refusal())
                .isEmpty();
    }

    @Test
    void refusesMailWhenItsOwnDiskIsShort() {
        assertThat(room(true, member(TWO, MemberState.ALIVE, false), member(THREE, MemberState.ALIVE, false))
                        .refusal())
                .contains("the disk of node 1 is short of space");
    }

    @Test
    void refusesMailWhenTheOthersDisksAreShort() {
        assertThat(room(false, member(TWO, MemberState.ALIVE, true), member(THREE, MemberState.SUSPECT, true))
                        .refusal())
                .contains("the disks of nodes 2, 3 are short of space, and no majority of the voters has room");
    }

    @Test
    void countsADeadVoterAsOneWithoutRoomButDoesNotBlameItsDisk() {
        Member dead = member(THREE, MemberState.DOWN, false);

        assertThat(room(false, member(TWO, MemberState.ALIVE, true), dead).refusal())
                .contains("the disk of node 2 is short of space, and no majority of the voters has room");
        assertThat(room(false, member(TWO, MemberState.DOWN, true), dead).refusal())
                .isEmpty();
    }

    @Test
    void knowsWhoMayLeadInItsPlace() {
        VoterRoom room = room(true, member(TWO, MemberState.ALIVE, true), member(THREE, MemberState.ALIVE, false));

        assertThat(room.voters().stream().filter(room::hasRoom)).containsExactly(THREE);
    }

    @Test
    void hasNoVoterToSpareWhileOneOfThreeLacksRoom() {
        VoterRoom room = room(false, member(TWO, MemberState.ALIVE, true), member(THREE, MemberState.ALIVE, false));

        assertThat(Quorum.of(room.voters(), room.view())).isEqualTo(new Quorum(3, 2, 0));
    }

    private static VoterRoom room(boolean isShort, Member two, Member three) {
        return new VoterRoom(
                ONE, isShort, List.of(ONE, TWO, THREE), new MembershipView(ROOMY_ONE, List.of(ROOMY_ONE, two, three)));
    }

    private static Member member(NodeId id, MemberState state, boolean isShort) {
        NodeMetadata metadata = SampleMembers.metadata(id, ReplicaKind.VOTER, Optional.empty());
        return new Member(
                id,
                new BootId(1, id.value()),
                state,
                metadata.withShortOfSpace(isShort).withCoordinator(CoordinatorState.UNKNOWN));
    }
}
