package dev.agora.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.StoredAccount;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where ids begin after a restore. */
class SkippedIdsTest {
    private static final String ANN = "ann@example.org";

    @Test
    void passesIdsThatAreAheadOfTheClock(@TempDir Path folder) {
        long ahead = 1L << 47 | 1L << 46;
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.write(new Command.SkipIds(ahead));
            node.write(new Command.SkipIds(1));
            node.write(new Command.CreateAccount(ANN, "hash"));

            StoredAccount account = node.store.read(reads -> reads.account(ANN)).orElseThrow();
            assertThat(account.id().value()).isEqualTo(ahead + 2_000_001);
            assertThat(account.counters().email()).isEqualTo(ahead + 2_000_000);
            assertThat(node.store.contents().accounts()).isOne();
        }
    }

    @Test
    void waitsForItsLogFormat() {
        assertThat(LogFormats.CURRENT.of(new Command.SkipIds(1))).isEqualTo(LogFormats.SKIPPED_IDS);
    }
}
