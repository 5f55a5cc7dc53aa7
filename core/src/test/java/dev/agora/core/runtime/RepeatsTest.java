package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How often a line is logged that outsiders can trigger. */
class RepeatsTest {
    @Test
    void allowsTheFirstLineAndNoneWithinThePause() {
        Repeats repeats = new Repeats(Duration.ofHours(1));

        assertThat(new long[] {repeats.next(), repeats.next(), repeats.next()}).containsExactly(1, 0, 0);
    }

    @Test
    void countsAnewOnceThePauseIsOver() {
        Repeats repeats = new Repeats(Duration.ZERO);

        assertThat(new long[] {repeats.next(), repeats.next()}).containsExactly(1, 1);
    }
}
