package dev.agora.core.raft.reads;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.agora.core.wireformat.raft.TermAnswer;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** When the answers of voters prove how far a read must see. */
class ReadCountTest {
    private static final ByteString GROUP = ByteString.copyFromUtf8("group");
    private static final List<String> THREE = List.of("1_a", "2_a", "3_a");

    private final ReadCount count = new ReadCount(GROUP, 3);

    private static TermAnswer answer(String peer, long term) {
        return TermAnswer.newBuilder()
                .setPeer(peer)
                .setGroup(GROUP)
                .setTerm(term)
                .build();
    }

    private static TermAnswer leader(String peer, long term, long committed, List<String> voters, List<String> before) {
        TermAnswer.Builder answer = answer(peer, term).toBuilder();
        answer.getLeadingBuilder().setCommitted(committed).addAllVoters(voters).addAllBefore(before);
        return answer.build();
    }

    @Test
    void isWhatTheLeaderHasCommittedOnceAMajorityKnowsNoLaterTerm() {
        count.take(answer("2_a", 6));
        count.take(leader("1_a", 7, 40, THREE, List.of()));

        assertThat(count.index()).isCompletedWithValue(OptionalLong.of(40));
    }

    @Test
    void isNotWhatALeaderSaysThatWasReplaced() {
        count.take(leader("1_a", 7, 40, THREE, List.of()));
        count.take(answer("2_a", 8));
        assertThat(count.index()).isNotDone();
        count.take(leader("3_a", 8, 50, THREE, List.of()));

        assertThat(count.index()).isCompletedWithValue(OptionalLong.of(50));
    }

    @Test
    void isNotToBeHadWithoutALeaderOrItsMajority() {
        count.take(leader("1_a", 7, 40, THREE, List.of()));
        count.take(null);
        count.take(null);
        ReadCount leaderless = new ReadCount(GROUP, 1);
        leaderless.take(answer("2_a", 7));

        assertThat(count.index()).isCompletedWithValue(OptionalLong.empty());
        assertThat(leaderless.index()).isCompletedWithValue(OptionalLong.empty());
    }

    @Test
    void ignoresAVoterThatLostItsDiskAndAnotherGroup() {
        count.take(leader("1_a", 7, 40, THREE, List.of()));
        count.take(answer("2_new", 0));
        count.take(answer("3_a", 7).toBuilder().setGroup(ByteString.EMPTY).build());

        assertThat(count.index()).isCompletedWithValue(OptionalLong.empty());
    }

    @Test
    void needsBothMajoritiesWhileTheGroupChanges() {
        ReadCount changing = new ReadCount(GROUP, 5);
        changing.take(leader("1_a", 7, 40, List.of("1_a", "4_a", "5_a"), THREE));
        changing.take(answer("4_a", 7));
        assertThat(changing.index()).isNotDone();
        changing.take(answer("2_a", 7));

        assertThat(changing.index()).isCompletedWithValue(OptionalLong.of(40));
    }

    @Test
    void countsTheVotersThatTheLeaderKnowsNotThoseThatWereAsked() {
        count.take(leader("1_a", 7, 40, List.of("1_a", "4_a", "5_a"), List.of()));
        count.take(answer("2_a", 7));
        count.take(answer("3_a", 7));

        assertThat(count.index()).isCompletedWithValue(OptionalLong.empty());
    }

    @Test
    void namesTheLeaderAndAsManyOthersAsProveTheNextReadToo() {
        count.take(answer("3_a", 7));
        count.take(answer("2_a", 7));
        count.take(leader("1_a", 7, 40, THREE, List.of()));
        ReadCount changing = new ReadCount(GROUP, 3);
        changing.take(leader("1_a", 7, 40, THREE, THREE));

        assertThat(count.proof()).containsExactlyInAnyOrder("1_a", "3_a");
        assertThat(changing.proof()).isEmpty();
    }
}
