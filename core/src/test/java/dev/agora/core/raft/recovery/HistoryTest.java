package dev.agora.core.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.raft.recovery.History.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where two replicas part. */
class HistoryTest {
    private static final Run FIRST = new Run(1, 0, 1, 71);
    private static final Run SECOND = new Run(50, 0, 2, 72);

    @Test
    void sharesAllOfTheShorterOneWhenItIsAPrefix() {
        History longer = new History(List.of(FIRST, SECOND), 80);

        assertThat(new History(List.of(FIRST), 30).common(longer)).isEqualTo(30);
        assertThat(longer.common(new History(List.of(FIRST, SECOND), 70))).isEqualTo(70);
    }

    @Test
    void partsWhereOneLeaderWentOnAndAnotherBegan() {
        History kept = new History(List.of(FIRST, SECOND, new Run(100, 0, 4, 74)), 200);
        History left = new History(List.of(FIRST, SECOND, new Run(140, 0, 3, 73)), 150);

        assertThat(left.common(kept)).isEqualTo(99);
        assertThat(kept.common(left)).isEqualTo(99);
    }

    @Test
    void tellsTermsOfDifferentEpochsApart() {
        History old = new History(List.of(FIRST, new Run(60, 0, 2, 72)), 90);
        History renewed = new History(List.of(FIRST, new Run(60, 7, 2, 72)), 90);

        assertThat(old.common(renewed)).isEqualTo(59);
        assertThat(old.common(new History(List.of(), 0))).isZero();
    }

    @Test
    void knowsTheTermOfAnAppliedEntry() {
        History history = new History(List.of(FIRST, SECOND), 60);

        assertThat(history.termAt(49)).hasValue(1);
        assertThat(history.termAt(50)).hasValue(2);
        assertThat(history.termAt(61)).isEmpty();
    }

    @Test
    void partsWhereTwoLeadersHadTheSameTerm() {
        History elected = new History(List.of(FIRST), 49).with(50, 0, 2, () -> History.NO_DIGEST);
        History one = elected.with(51, 0, 2, () -> 1).with(52, 0, 2, () -> 3).with(53, 0, 3, () -> 4);
        History other = elected.with(51, 0, 2, () -> 2).with(52, 0, 2, () -> 3).with(53, 0, 3, () -> 4);

        assertThat(one.fork(other)).hasValue(50);
        assertThat(one.common(other)).isEqualTo(49);
        assertThat(elected.fork(one)).isEmpty();
        assertThat(elected.hasMoreThan(one)).isFalse();
    }

    @Test
    void partsWhereOneOfTwoLeadersOfATermOnlyChangedTheGroup() {
        History elected = new History(List.of(FIRST), 49).with(50, 0, 2, () -> History.NO_DIGEST);
        History one = elected.with(51, 0, 2, () -> 1).with(52, 0, 3, () -> 4);
        History other = elected.with(51, 0, 2, () -> History.NO_DIGEST).with(52, 0, 3, () -> 4);

        assertThat(one.fork(other)).isEqualTo(other.fork(one)).hasValue(50);
        assertThat(one.common(other)).isEqualTo(49);
        assertThat(other.contradicts(elected.with(51, 0, 2, () -> 1).tip())).isTrue();
        assertThat(one.contradicts(elected.tip())).isFalse();
    }

    @Test
    void importsAllOfALongerTermThatHasCommandsOnlyInTheSource() {
        Run quiet = new Run(50, 0, 2, History.NO_DIGEST);
        Run next = new Run(53, 0, 3, 4);
        History source = new History(List.of(FIRST, SECOND), 55);

        assertThat(new History(List.of(FIRST, quiet, next), 60).beforeChangesOf(source))
                .isEqualTo(49);
        assertThat(new History(List.of(FIRST, SECOND, next), 60).beforeChangesOf(source))
                .isEqualTo(52);
        assertThat(new History(List.of(quiet, next), 60).beforeChangesOf(source))
                .as("perhaps from before digests")
                .isEqualTo(52);
    }

    @Test
    void doesNotTakeForgottenRunsForLostEntries() {
        History behind = new History(List.of(FIRST), 9);
        History ahead = behind;
        for (int index = 10; index < 10 + History.MAX_RUNS; index++) {
            ahead = ahead.with(index, 0, index, () -> 1);
        }

        assertThat(behind.hasMoreThan(ahead)).isFalse();
    }

    @Test
    void partsWhereOneTermBeganAtTwoPlaces() {
        Run later = new Run(131, 0, 3, 9);
        History one = new History(List.of(FIRST, new Run(100, 0, 2, History.NO_DIGEST), later), 140);
        History other = new History(List.of(FIRST, new Run(90, 0, 2, History.NO_DIGEST), later), 140);

        assertThat(one.common(other)).isEqualTo(other.common(one)).isEqualTo(89);
    }

    @Test
    void hasPartedOnlyWhenEachHasWhatTheOtherLacks() {
        History.Run first = new History.Run(1, 0, 1, 7);
        History leader = new History(List.of(first, new History.Run(11, 0, 3, 8)), 90);

        assertThat(leader.hasPartedFrom(new History(List.of(first, new History.Run(11, 0, 2, 9)), 20)))
                .isTrue();
        assertThat(leader.hasPartedFrom(new History(List.of(first), 10)))
                .as("behind")
                .isFalse();
        assertThat(leader.hasPartedFrom(new History(leader.runs(), 91)))
                .as("ahead")
                .isFalse();
    }
}
