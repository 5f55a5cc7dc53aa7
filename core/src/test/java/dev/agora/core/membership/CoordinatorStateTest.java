package dev.agora.core.membership;

import static dev.agora.core.membership.CoordinatorState.up;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.membership.CoordinatorState.Code;
import org.junit.jupiter.api.Test;

/** What the state of a coordinator tells another node. */
class CoordinatorStateTest {
    @Test
    void judgesByTheCodeWhateverTheWordsSay() {
        CoordinatorState state = new CoordinatorState("Back up", Code.DOWN, "waits until the server is up");

        assertThat(state.isNotUp()).isTrue();
        assertThat(state.words()).isEqualTo("Back up down: waits until the server is up");
        assertThat(CoordinatorState.UNKNOWN.isNotUp()).isFalse();
    }

    @Test
    void tellsWhetherFramesPassBetweenTwo() {
        assertThat(up("Zenoh").isApartFrom(up("Default"))).isFalse();
        assertThat(up("PeerToPeer").isApartFrom(up("Zenoh"))).isFalse();
        assertThat(up("Nats").isApartFrom(up("Nats"))).isFalse();
        assertThat(up("Nats").isApartFrom(CoordinatorState.UNKNOWN)).isFalse();
        assertThat(up("Nats").isApartFrom(up("Zenoh"))).isTrue();
    }
}
