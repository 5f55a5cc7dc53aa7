package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.spi.tck.LogLines;
import org.junit.jupiter.api.Test;

/** What the log says of failures that nobody caught. */
class UncaughtFailuresTest {
    @Test
    void logsEachPlaceOnceThoughItFailsAgainAndAgain() {
        try (LogLines log = new LogLines(UncaughtFailures.class.getName())) {
            for (int request = 0; request < 100; request++) {
                UncaughtFailures.report("reading", new IllegalStateException("request " + request));
                UncaughtFailures.report("writing", new IllegalStateException("request " + request));
            }

            assertThat(log.with("ERROR", "reading")).hasSize(1);
            assertThat(log.with("ERROR", "writing")).hasSize(1);
        }
    }
}
