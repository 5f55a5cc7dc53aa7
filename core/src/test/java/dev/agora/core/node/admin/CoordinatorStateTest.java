package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.agora.core.admin.AdminException;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CoordinatorStep;
import dev.agora.core.store.row.CoordinatorValue;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The coordinator's state in a real store. */
class CoordinatorStateTest {
    @Test
    void givesTheRowOnlyInItsConfirmedState(@TempDir Path folder) throws AdminException {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            CoordinatorValue value = new CoordinatorValue("Default", ByteString.EMPTY);
            node.write(new Command.ChangeCoordinator(new CoordinatorStep.First(value)));
            CoordinatorState state = new CoordinatorState(node.store, () -> true);

            assertThat(state.require("1").value()).isEqualTo(value);
            assertThatThrownBy(() -> state.require("2")).hasFieldOrPropertyWithValue("type", "stateMismatch");
            assertThatThrownBy(() -> new CoordinatorState(node.store, () -> false).require("1"))
                    .hasFieldOrPropertyWithValue("type", "refused")
                    .hasMessageContaining("cannot confirm");
        }
    }
}
