package dev.agora.core.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** How long the index rests. */
class IndexPaceTest {
    @Test
    void restsInBusyTimesUnlessProcessorsAreIdle() {
        Duration portion = Duration.ofMillis(20);

        assertThat(IndexPace.restAfter(portion, 0.3, 8)).isZero();
        assertThat(IndexPace.restAfter(portion, 0, 2)).hasMillis(180);
        assertThat(IndexPace.restAfter(portion, -1, 8)).hasMillis(180);
        assertThat(IndexPace.restAfter(portion, 0.8, 64)).hasSeconds(15);
    }
}
