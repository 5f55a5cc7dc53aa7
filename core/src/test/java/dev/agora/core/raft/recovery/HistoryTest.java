package dev.agora.core.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.raft.recovery.History.Run;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Where two replicas part. */
class HistoryTest {
    private static final Run FIRST = new Run(1, 0, 1);
    private static final Run SECOND = new Run(50, 0, 2);

    @Test
    void sharesAllOfTheShorterOneWhenItIsAPrefix() {
        History longer = new History(List.of(FIRST, SECOND), 80);

        assertThat(new History(List.of(FIRST), 30).common(longer)).isEqualTo(30);
        assertThat(longer.common(new History(List.of(FIRST, SECOND), 70))).isEqualTo(70);
    }

    @Test
    void partsWhereOneLeaderWentOnAndAnotherBegan() {
        History kept = new History(List.of(FIRST, SECOND, new Run(100, 0, 4)), 200);
        History left = new History(List.of(FIRST, SECOND, new Run(140, 0, 3)), 150);

        assertThat(left.common(kept)).isEqualTo(99);
        assertThat(kept.common(left)).isEqualTo(99);
    }

    @Test
    void tellsTermsOfDifferentEpochsApart() {
        History old = new History(List.of(FIRST, new Run(60, 0, 2)), 90);
        History renewed = new History(List.of(FIRST, new Run(60, 7, 2)), 90);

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
}
