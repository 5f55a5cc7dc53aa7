package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Long changes whose clients are gone. */
final class JobKeeperTest {
    private static final int MESSAGES = 1_600;

    @Test
    void takesTurnsBetweenAbandonedJobs(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.useLatestFormat();
            AccountId account =
                    ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("anna", "hash"))).account();
            node.fill(account, MESSAGES, number -> "\r\n" + number);
            MailboxId inbox = node.inbox(account).id();

            node.writeMany(
                    2,
                    number -> new Command.ChangeMessages(
                            account,
                            inbox,
                            UidSet.range(1, MESSAGES),
                            new Command.Change.SetFlags(FlagMode.ADD, List.of("k" + number), Optional.empty())));

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> node.store.read(MailReads::jobs).isEmpty());
            assertThat(steps(node)).hasSizeGreaterThan(2);
            assertThat(steps(node).subList(0, 2)).doesNotHaveDuplicates();
        }
    }

    private static List<Command> steps(SingleNodeMail node) {
        synchronized (node.log) {
            return node.log.entries.stream()
                    .flatMap(entry -> CommandCodec.decode(entry).operations().stream())
                    .map(Operation::command)
                    .filter(Command.Continue.class::isInstance)
                    .toList();
        }
    }
}
