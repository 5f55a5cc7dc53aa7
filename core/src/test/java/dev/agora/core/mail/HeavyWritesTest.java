package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.SetEdit;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a node cuts one user's heavy request into operations (ADR 144). */
final class HeavyWritesTest {
    private static final AccountId ANN = new AccountId(1);

    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.useLatestFormat();
        node.write(new Command.CreateAccount("ann@example.org", "hash"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void doesNotSendALargeChangeAgainForEachHeavyMessageBeforeIt() {
        node.fill(ANN, 21, number -> "\r\n" + number);
        List<MailboxId> many = IntStream.range(0, 100)
                .mapToObj(number -> node.write(new Command.CreateMailbox(ANN, "m" + number)))
                .map(result -> ((OperationResult.MailboxChanged) result).mailbox())
                .toList();
        List<EmailChange> changes = new ArrayList<>();
        for (int email = 1; email <= 20; email++) {
            changes.add(
                    new EmailChange.Update(new EmailId(email), SetEdit.replace(keywords(100)), SetEdit.replace(many)));
        }
        changes.add(new EmailChange.Update(
                new EmailId(21),
                new SetEdit<>(false, List.of(), keywords(50_000)),
                new SetEdit<>(false, List.of(), List.of())));
        var _ = node.objects.changeEmails(ANN, changes.subList(0, 20), Optional.empty());
        node.log.entries.clear();

        var result = node.objects.changeEmails(ANN, changes, Optional.empty());

        assertThat(result).isInstanceOf(WriteResult.Done.class);
        assertThat(node.log.entries).hasSize(21);
        assertThat(node.log.entries).filteredOn(entry -> entry.length > 100_000).hasSize(3);
    }

    private static List<String> keywords(int count) {
        return IntStream.range(0, count).mapToObj(number -> "k" + number).toList();
    }
}
