package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When the leader counts on another entry. */
class DeliveryStreamTest {
    private static final Duration PAUSE = DeliveryStream.GAP.plusNanos(1);

    private final DeliveryStream stream = new DeliveryStream();
    private long nowNanos;

    @Test
    void beginsOnlyAfterManyCloseEntries() {
        assertThat(submit(DeliveryStream.SHORTEST, DeliveryStream.GAP)).isFalse();
        assertThat(submit(1, DeliveryStream.GAP)).isTrue();
    }

    @Test
    void resumesALongStreamAfterOnePause() {
        submit(10_000, Duration.ZERO);

        assertThat(submit(1, PAUSE)).isFalse();
        assertThat(submit(1, Duration.ZERO)).isTrue();
    }

    @Test
    void rarelyHoldsUpASenderThatWaitsForFollowers() {
        int held = 0;
        boolean isHeld = false;
        for (int entry = 0; entry < 10_000; entry++) {
            isHeld = submit(1, isHeld ? PAUSE : Duration.ZERO);
            held += isHeld ? 1 : 0;
        }

        assertThat(held).isLessThan(100);
    }

    /** Each entry takes a second, which is no pause. */
    private boolean submit(int entries, Duration apart) {
        boolean goesOn = false;
        for (int entry = 0; entry < entries; entry++) {
            nowNanos += apart.toNanos();
            goesOn = stream.goesOn(nowNanos);
            nowNanos += Duration.ofSeconds(1).toNanos();
            stream.ended(nowNanos);
        }
        return goesOn;
    }
}
