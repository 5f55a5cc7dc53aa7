package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In IMAP a subscription belongs to a name (RFC 9051 §6.3.7); in JMAP it is a property of the mailbox (RFC 8621 §2). */
final class SubscriptionsTest {
    @Test
    void endsWithItsMailboxInJmapButNotInImap(@TempDir Path directory) {
        try (SingleNodeMail node = new SingleNodeMail(directory)) {
            node.useLatestFormat();
            AccountId ann =
                    ((OperationResult.AccountChanged) node.write(new Command.CreateAccount("ann", "hash"))).account();
            MailboxId junk = node.mail.mailbox(ann, "Junk").orElseThrow().id();

            node.objects.dropMailbox(ann, junk, false, Optional.empty());
            node.mail.delete(ann, "Sent");

            assertThat(node.mail.subscriptions(ann, _ -> {})).contains("Sent").doesNotContain("Junk");
        }
    }
}
