package dev.agora.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.store.command.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new epoch leaves room for the positions of entries that were lost. */
class LostPositionsTest {
    private static final String ANN = "ann@example.org";

    @Test
    void noneIsGivenOutAgainWhenTheEpochBeginsUnderAClockOfThePast(@TempDir Path folder) throws IOException {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.write(new Command.CreateAccount(ANN, "hash"));
            Position lost = new Position(position(node).value() + 100_000L * Position.OPERATIONS_PER_ENTRY);

            node.store.beginEpoch(7, Instant.parse("2021-01-01T00:00:00Z"));
            node.deliver(ANN, "after the recovery");

            assertThat(position(node)).isGreaterThan(lost);
            assertThat(node.store.<Boolean>read(reads -> LostPositions.include(reads.rows(), lost)))
                    .isTrue();
        }
    }

    private static Position position(SingleNodeMail node) {
        return node.store
                .read(reads -> reads.account(new AccountId(1)))
                .orElseThrow()
                .position();
    }
}
