package dev.agora.core.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** A command takes its memory from the room of its account, beyond a small free part. */
final class WorkspaceTest {
    private final Room room = Room.ofUsers(2_000_000);

    @Test
    void letsASmallCommandGoOnInAFullRoom() {
        var _ = room.of("anna").take(1_000_000);
        Workspace workspace = new Workspace(room.of("anna"));

        workspace.take(200_000);

        assertThatThrownBy(() -> workspace.take(200_000)).isInstanceOf(NoRoomException.class);
        assertThat(room.taken()).isEqualTo(1_000_000);
    }

    @Test
    void givesBackOnlyWhatItTookItself() {
        Allowance allowance = room.of("anna");
        var _ = allowance.take(7);

        try (Workspace workspace = new Workspace(allowance)) {
            workspace.take(1_000_000);
            workspace.release(900_000);
            workspace.take(900_000);
            assertThat(room.taken()).isBetween(700_000L, 800_000L);
        }

        assertThat(room.taken()).isEqualTo(7);
    }
}
