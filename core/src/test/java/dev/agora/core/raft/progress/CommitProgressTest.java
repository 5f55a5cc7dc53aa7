package dev.agora.core.raft.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a leader whose entries nobody confirms should go. */
class CommitProgressTest {
    private static final Duration PATIENCE = CommitProgress.PATIENCE;

    private final CommitProgress progress = new CommitProgress();
    private long nowNanos;

    private boolean after(Duration time, long flushed, long committed) {
        nowNanos += time.toNanos();
        return progress.shouldGo(flushed, committed, nowNanos);
    }

    private boolean goesAfterWaiting(Duration time) {
        assertThat(after(Duration.ZERO, 7, 7)).isFalse();
        assertThat(after(Duration.ZERO, 8, 7)).isFalse();
        return after(time, 8, 7);
    }

    @Test
    void staysWhileAnythingIsCommitted() {
        for (int committed = 0; committed < 10; committed++) {
            assertThat(after(PATIENCE, 100, committed)).isFalse();
        }
    }

    @Test
    void waitsTwiceAsLongEachTime() {
        assertThat(goesAfterWaiting(PATIENCE.minusNanos(1))).isFalse();
        assertThat(goesAfterWaiting(PATIENCE)).isTrue();
        assertThat(goesAfterWaiting(PATIENCE)).isFalse();
        assertThat(goesAfterWaiting(PATIENCE.multipliedBy(2))).isTrue();
    }

    @Test
    void forgetsWhatHappenedLongAgo() {
        assertThat(goesAfterWaiting(PATIENCE)).isTrue();

        assertThat(after(CommitProgress.MEMORY, 7, 7)).isFalse();

        assertThat(goesAfterWaiting(PATIENCE)).isTrue();
    }
}
