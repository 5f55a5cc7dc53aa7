package dev.agora.core.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When late ticks are a fault. */
class PausesTest {
    private final Pauses pauses = new Pauses(Duration.ofMillis(100));
    private long nowNanos;

    private void tick(int times, long eachMillis) {
        for (int time = 0; time < times; time++) {
            nowNanos += Duration.ofMillis(eachMillis).toNanos();
            pauses.tick(nowNanos);
        }
    }

    @Test
    void overlooksALateStartAndABusyMachine() {
        tick(1, 5_000);
        tick(20, 240);

        assertThat(pauses.trouble()).isEmpty();
    }

    @Test
    void addsUpThePausesOfAThrottledProcess() {
        tick(5, 300);
        assertThat(pauses.trouble()).isEmpty();

        tick(1, 300);
        assertThat(pauses.trouble().orElseThrow()).contains("stood still for 1.0 s");
    }

    @Test
    void takesNoRestForAPause() {
        for (int rest = 0; rest < 10; rest++) {
            tick(1, 500);
            assertThat(pauses.rest(Duration.ofMillis(500), nowNanos)).hasMillis(500);
        }

        assertThat(pauses.trouble()).isEmpty();
    }

    @Test
    void allowsNoRestAfterAPause() {
        tick(2, 300);

        assertThat(pauses.rest(Duration.ofMillis(500), nowNanos)).isZero();
    }

    @Test
    void remembersAFreezeForFiveSeconds() {
        tick(2, 60_100);
        tick(50, 100);
        assertThat(pauses.trouble().orElseThrow()).contains("stood still for 60.0 s");

        tick(1, 100);
        assertThat(pauses.trouble()).isEmpty();
    }
}
