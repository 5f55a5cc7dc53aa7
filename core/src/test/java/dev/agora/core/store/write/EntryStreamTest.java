package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** When the leader counts on another entry. */
class EntryStreamTest {
    private static final Duration PAUSE = EntryStream.GAP.plusNanos(1);

    private final EntryStream stream = new EntryStream(0);
    private long nowNanos;

    @Test
    void beginsOnlyAfterManyCloseEntries() {
        assertThat(submit(EntryStream.SHORTEST, EntryStream.GAP)).isFalse();
        assertThat(submit(1, EntryStream.GAP)).isTrue();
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

    @Test
    void takesACrowdOfCommandsOnlyWhileNoOtherNodeForwardsWrites() {
        submit(10_000, Duration.ZERO);
        assertThat(stream.goesOn(nowNanos, CommitDelay.CROWD)).isTrue();

        stream.forwarded(nowNanos);
        assertThat(stream.goesOn(nowNanos, CommitDelay.CROWD)).isFalse();
        assertThat(submit(2, Duration.ZERO)).as("deliveries").isTrue();

        assertThat(stream.goesOn(nowNanos, CommitDelay.CROWD)).isTrue();
    }

    /** Seen after 400 STOREs in a row on the leader: a FETCH on a follower mostly lacked the last one. */
    @Test
    void takesNoCommandsOfAFewUsers() {
        submit(10_000, Duration.ZERO);

        assertThat(stream.goesOn(nowNanos, 1)).isFalse();
        assertThat(stream.goesOn(nowNanos, CommitDelay.CROWD - 1)).isFalse();
    }

    /** Each entry takes a second, which is no pause. */
    private boolean submit(int entries, Duration apart) {
        boolean goesOn = false;
        for (int entry = 0; entry < entries; entry++) {
            nowNanos += apart.toNanos();
            goesOn = stream.goesOn(nowNanos, 0);
            nowNanos += Duration.ofSeconds(1).toNanos();
            stream.ended(nowNanos);
        }
        return goesOn;
    }
}
