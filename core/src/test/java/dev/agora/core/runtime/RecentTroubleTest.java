package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** A trouble whose end nobody tells. */
class RecentTroubleTest {
    private long nanos;
    private final RecentTrouble trouble = new RecentTrouble(LoggerFactory.getLogger(getClass()), () -> nanos);

    @Test
    void endsTenMinutesAfterTheLastCase() {
        assertThat(trouble.words()).isEmpty();

        trouble.note("the first");
        nanos += Duration.ofMinutes(9).toNanos();
        trouble.note("the second");
        nanos += Duration.ofMinutes(9).toNanos();
        assertThat(trouble.words().orElse("")).startsWith("the second");

        nanos += Duration.ofMinutes(1).toNanos();
        assertThat(trouble.words()).isEmpty();
    }
}
