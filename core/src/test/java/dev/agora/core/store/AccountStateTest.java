package dev.agora.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.security.AdminRole;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state of an account is part of the log's format. */
class AccountStateTest {
    private static final String ANN = "ann@example.org";

    @Test
    void keepsItsDigestOverVersions(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.write(new Command.CreateAccount(ANN, "hash"));
            node.write(new Command.SetQuota(ANN, 7));
            node.write(new Command.SetAlias(ANN, "info@example.org", true));
            node.accounts.edit(ANN).setRole(AdminRole.ADMIN);

            String state = node.store.read(
                    reads -> AccountState.of(reads, reads.account(ANN).orElseThrow()));

            assertThat(state).isEqualTo("0a99b049a7372a7b6e0191ec7c433887");
        }
    }

    @Test
    void waitsForItsLogFormat() {
        Command command = new Command.IfAccountInState(ANN, "0f", new Command.DeleteAccount(ANN));

        assertThat(LogFormats.CURRENT.of(command)).isEqualTo(LogFormats.ACCOUNT_STATES);
    }
}
