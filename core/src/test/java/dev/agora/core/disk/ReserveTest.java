package dev.agora.core.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** When a disk counts as short of space, and when the ballast goes and comes. */
class ReserveTest {
    private static final long MIB = 1024 * 1024;
    private static final long GIB = 1024 * MIB;
    private static final Reserve RESERVE = new Reserve(512 * MIB, 64 * MIB);

    @Test
    void keepsHalfAGibibyteOrThreePercentWhicheverIsLess() {
        assertThat(Reserve.of(OptionalLong.empty(), 500 * GIB)).isEqualTo(RESERVE);
        assertThat(Reserve.of(OptionalLong.empty(), 1000 * MIB)).isEqualTo(new Reserve(30 * MIB, 15 * MIB));
        assertThat(Reserve.of(OptionalLong.empty(), 100 * MIB)).isEqualTo(new Reserve(16 * MIB, 8 * MIB));
        assertThat(Reserve.of(OptionalLong.of(100 * MIB), 500 * GIB)).isEqualTo(new Reserve(100 * MIB, 50 * MIB));
    }

    @Test
    void countsTheBallastAsFreeSoThatGivingItUpChangesNothing() {
        assertThat(RESERVE.isShort(440 * MIB, true, false)).isTrue();
        assertThat(RESERVE.isShort(440 * MIB + 64 * MIB, false, false)).isTrue();
        assertThat(RESERVE.isShort(450 * MIB, true, false)).isFalse();
        assertThat(RESERVE.isShort(450 * MIB + 64 * MIB, false, false)).isFalse();
    }

    @Test
    void recoversOnlyWithSomeRoomToSpare() {
        assertThat(RESERVE.isShort(520 * MIB, false, true)).isTrue();
        assertThat(RESERVE.isShort(545 * MIB, false, true)).isFalse();
    }

    @Test
    void sparesLooksOnlyFarFromTheReserve() {
        assertThat(RESERVE.rest(100 * GIB)).hasSeconds(2);
        assertThat(RESERVE.rest(3 * GIB)).hasSeconds(1);
        assertThat(RESERVE.rest(GIB)).isZero();
        assertThat(RESERVE.rest(0)).isZero();
    }

    @Test
    void givesUpTheBallastBeforeTheDiskIsFullAndMakesItFarFromThere() {
        assertThat(RESERVE.givesUpBallast(63 * MIB)).isTrue();
        assertThat(RESERVE.givesUpBallast(64 * MIB)).isFalse();
        assertThat(RESERVE.hasRoomForBallast(191 * MIB)).isFalse();
        assertThat(RESERVE.hasRoomForBallast(192 * MIB)).isTrue();
    }
}
