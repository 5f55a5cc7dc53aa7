package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What holders get of a budget, alone and together. */
final class RoomTest {
    private final Room room = Room.ofUsers(64_000);

    @Test
    void keepsAQuarterForThoseWhoHoldLittle() {
        assertThat(room.of("anna").take(32_000)).isTrue();
        assertThat(room.of("bert").take(16_000)).isTrue();

        assertThat(room.of("bert").take(1)).isFalse();
        assertThat(room.of("carl").take(1_000)).isTrue();
        assertThat(room.of("carl").take(1)).isFalse();
    }

    /** Seen in the attack "long-names" by four accounts: another user's search was refused. */
    @Test
    void keepsThatQuarterWhileRefusedHoldersHaveNotGivenBack() {
        assertThat(room.of("eve").take(100_000)).isFalse();

        for (int holder = 0; holder < 16; holder++) {
            assertThat(room.of(holder).take(1_000)).isTrue();
        }
        assertThat(room.of("late").take(1)).isFalse();
    }

    @Test
    void refusesLittleTooWhenAllIsTaken() {
        for (int holder = 0; holder < 64; holder++) {
            assertThat(room.of(holder).take(1_000)).isTrue();
        }

        assertThat(room.of("late").take(1)).isFalse();
    }

    /** A WebSocket gives all back after a text, and then the octets of a ping that came with that text. */
    @Test
    void gainsNothingWhenMoreIsGivenBackThanWasTaken() {
        Allowance allowance = room.of("anna");
        assertThat(allowance.take(100)).isTrue();

        var _ = allowance.take(-500);
        allowance.giveBack();

        assertThat(room.taken()).isZero();
        assertThat(allowance.take(32_001)).isFalse();
    }
}
