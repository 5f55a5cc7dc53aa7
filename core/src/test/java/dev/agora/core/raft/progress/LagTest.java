package dev.agora.core.raft.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When a replica is behind. */
class LagTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final Lag lag = new Lag();
    private long nowNanos;

    private boolean after(Duration time, long committed, long applied) {
        nowNanos += time.toNanos();
        return lag.isBehind(committed, applied, nowNanos);
    }

    @Test
    void isBehindFromTheLimitUntilAllIsApplied() {
        assertThat(after(SECOND, 8, 7)).isFalse();
        assertThat(after(Lag.LIMIT.minusNanos(1), 8, 7)).isFalse();
        assertThat(after(Duration.ofNanos(1), 8, 7)).isTrue();
        assertThat(after(SECOND, 8, 8)).isFalse();
    }

    @Test
    void doesNotCountTheTimeOfARest() {
        assertThat(after(SECOND, 7, 7)).isFalse();

        assertThat(after(Duration.ofHours(1), 8, 7)).isFalse();
    }

    @Test
    void keepsUpWhileItIsAlwaysAMomentLate() {
        for (int applied = 0; applied < 100_000; applied += 1000) {
            assertThat(after(SECOND, applied + 2000, applied)).isFalse();
        }
    }

    @Test
    void staysBehindUntilItReachesAnEntryInTime() {
        assertThat(after(SECOND, 100, 0)).isFalse();
        assertThat(after(Lag.LIMIT, 200, 100)).isTrue();
        assertThat(after(SECOND, 210, 150)).isTrue();
        assertThat(after(SECOND, 220, 200)).isFalse();
    }
}
