package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a batch waits for more operations; times are nanoseconds. */
class CommitDelayTest {
    private final CommitDelay delay = new CommitDelay();

    @Test
    void sendsTheFirstBatchAtOnce() {
        assertThat(delay.leftNanos(1, -5)).isZero();
    }

    @Test
    void neverDelaysALoneConnection() {
        delay.ended(1, 0, 0, 0, 1_000);

        assertThat(delay.leftNanos(1, 1_000)).isZero();
    }

    @Test
    void neverDelaysMailForALongChange() {
        delay.ended(0, 0, 3, 0, 1_000);

        assertThat(delay.leftNanos(3, 1_000)).isZero();
    }

    @Test
    void waitsUntilTheAnsweredConnectionsAreBack() {
        delay.ended(2, 0, 3, 0, 1_000);

        assertThat(delay.leftNanos(4, 1_100)).isEqualTo(900);
        assertThat(delay.leftNanos(5, 1_100)).isZero();
    }

    @Test
    void expectsNoneOfAFewCommandsBack() {
        delay.ended(0, CommitDelay.CROWD - 1, 1, 0, 1_000);

        assertThat(delay.isCrowded()).isFalse();
        assertThat(delay.leftNanos(1, 1_000)).isZero();
    }

    @Test
    void waitsForACrowdOfCommandsUntilItIsGone() {
        delay.ended(0, CommitDelay.CROWD, 1, 0, 1_000);

        assertThat(delay.isCrowded()).isTrue();
        assertThat(delay.leftNanos(CommitDelay.CROWD, 1_100)).isEqualTo(900);
        assertThat(delay.leftNanos(CommitDelay.CROWD + 1, 1_100)).isZero();

        delay.ended(0, 1, 0, 2_000, 3_000);

        assertThat(delay.isCrowded()).isFalse();
    }

    @Test
    void givesUpAfterTheLastBatchsTime() {
        delay.ended(2, 0, 3, 0, 1_000);

        assertThat(delay.leftNanos(3, 2_000)).isZero();
    }

    @Test
    void waitsBrieflyAfterASlowBatch() {
        delay.ended(2, 0, 0, Long.MIN_VALUE / 2, 0);

        assertThat(delay.leftNanos(1, 0)).isEqualTo(CommitDelay.LONGEST.toNanos());
    }

    @Test
    void sendsALargeBatchAtOnce() {
        delay.ended(100, 0, 0, 0, 1_000);

        assertThat(delay.leftNanos(CommitDelay.FULL_BATCH, 1_000)).isZero();
    }
}
