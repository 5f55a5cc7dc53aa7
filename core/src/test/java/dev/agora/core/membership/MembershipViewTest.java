package dev.agora.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.BootId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.push.TestMembers;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The selections of members that a view offers. */
class MembershipViewTest {
    @Test
    void listsAliveAndSuspectedPeersButNotThisNode() {
        Member self = member(1, MemberState.ALIVE);
        Member alive = member(2, MemberState.ALIVE);
        Member suspected = member(3, MemberState.SUSPECT);

        MembershipView view = new MembershipView(self, List.of(self, alive, suspected, member(4, MemberState.DOWN)));

        assertThat(view.livePeers()).containsExactly(alive, suspected);
    }

    @Test
    void countsOtherClustersOnlyForThoseWhoAsk() {
        Member self = of(1, new ClusterId(1, 1));
        Member joining = member(2, MemberState.ALIVE);
        Member foreign = of(3, new ClusterId(2, 2));
        List<Member> all = List.of(self, joining, foreign);

        MembershipView view = new MembershipView(self, all);

        assertThat(view.members()).containsExactly(self, joining);
        assertThat(view.withOtherClusters().members()).isEqualTo(all);
        assertThat(new MembershipView(joining, all).members()).isEqualTo(all);
    }

    @Test
    void countsNoSpareVoterWhileOneIsBehind() {
        List<Member> all = List.of(voter(1, false), voter(2, false), voter(3, true));

        Quorum quorum = Quorum.of(all.stream().map(Member::id).toList(), new MembershipView(all.getFirst(), all));

        assertThat(quorum).isEqualTo(new Quorum(3, 2, 0));
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 1", "2, 0", "4, 0"})
    void countsNoVoterAsSpareThatStillFetchesLargeMessages(int fetching, int spare) {
        List<Member> all = IntStream.rangeClosed(1, 5)
                .mapToObj(id -> voter(id, false))
                .map(one -> new Member(
                        one.id(),
                        one.boot(),
                        one.state(),
                        one.metadata().withFetching(one.id().value() <= fetching)))
                .toList();

        Quorum quorum = Quorum.of(all.stream().map(Member::id).toList(), new MembershipView(all.getFirst(), all));

        assertThat(quorum).isEqualTo(new Quorum(5, 3, spare));
    }

    @Test
    void countsNoSpareVoterWhileOneStarts() {
        List<Member> all = List.of(voter(1, false), voter(2, false), member(3, MemberState.ALIVE));

        Quorum quorum = Quorum.of(all.stream().map(Member::id).toList(), new MembershipView(all.getFirst(), all));

        assertThat(quorum).isEqualTo(new Quorum(3, 2, 0));
    }

    @Test
    void warnsOfASingleCopyOnlyWhileOthersWaitToVote() {
        List<NodeId> first = List.of(new NodeId(1));

        assertThat(Quorum.singleCopy(first, new TestMembers(1, 2).view())).isPresent();
        assertThat(Quorum.singleCopy(first, new TestMembers(1).view())).isEmpty();
        assertThat(Quorum.singleCopy(first, new TestMembers(2, 1).view())).isEmpty();
        assertThat(Quorum.singleCopy(List.of(new NodeId(1), new NodeId(2)), new TestMembers(1, 2).view()))
                .isEmpty();
    }

    private static Member voter(int id, boolean isBehind) {
        Member plain = member(id, MemberState.ALIVE);
        return new Member(
                plain.id(),
                plain.boot(),
                plain.state(),
                plain.metadata().withBehind(isBehind).withCoordinator(CoordinatorState.UNKNOWN));
    }

    private static Member of(int id, ClusterId cluster) {
        Member plain = member(id, MemberState.ALIVE);
        return new Member(
                plain.id(), plain.boot(), plain.state(), plain.metadata().withCluster(cluster));
    }

    private static Member member(int id, MemberState state) {
        NodeMetadata metadata = SampleMembers.metadata(new NodeId(id), ReplicaKind.VOTER, Optional.empty());
        return new Member(new NodeId(id), new BootId(0, id), state, metadata);
    }
}
