package dev.agora.distribution.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What the runs of one fault choose. */
class TrialTest {
    /** Seen with {@code node-frozen}: each run of a series froze its node for the same time. */
    @Test
    void variesTheFirstChoiceOverASeriesOfRuns() {
        assertThat(LongStream.range(566_702, 566_732)
                        .mapToObj(seed -> Trial.choices(seed).nextInt(4)))
                .contains(0, 1, 2, 3);
    }
}
