package dev.agora.core.mail.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mail.objects.ObjectChanges;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.search.MailSearch;
import dev.agora.core.search.TextHits;
import dev.agora.core.search.WordSearch;
import dev.agora.core.search.Words;
import dev.agora.core.store.command.Command;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A message arrives just after the search index has answered. */
final class EmailQueryTest {
    private static final AccountId ANNA = new AccountId(1);
    private static final EmailFilter HARBOUR = new EmailFilter.HasWords(new Words(Words.Field.TEXT, "harbour"));

    private final Workspace memory = new Workspace(Allowance.UNBOUNDED);
    private Runnable meanwhile = this::append;
    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.write(new Command.CreateAccount("anna@example.org", "hash"));
        append();
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void leavesALateMessageToTheNextChanges() {
        Found found = run(HARBOUR);

        assertThat(found.ids()).containsExactly("e1");
        assertThat(node.objects
                        .read(ANNA, view -> view.changes(ChangeType.EMAIL, found.state()))
                        .map(ObjectChanges::created))
                .contains(List.of(2L));
    }

    @Test
    void doesNotSayThatALateMessageLacksItsWords() {
        assertThat(run(new EmailFilter.Not(List.of(HARBOUR))).ids()).isEmpty();
    }

    @Test
    void doesNotSayThatAMessageWithoutItsBytesLacksWords(@TempDir Path folder) {
        append();
        EmailFilter other = new EmailFilter.HasWords(new Words(Words.Field.TEXT, "lighthouse"));
        try (MailSearch search = new MailSearch(
                folder,
                node.store,
                email -> email.id().value() == 1 ? Optional.empty() : node.bodies.readIntact(email))) {
            assertThat(run(new EmailFilter.Not(List.of(HARBOUR)), search).ids()).isEmpty();
            assertThat(run(new EmailFilter.Not(List.of(other)), search).ids()).containsExactly("e2");
            assertThat(run(new EmailFilter.Not(List.of(new EmailFilter.HasFlag("x"))), search)
                            .ids())
                    .hasSize(2);
        }
    }

    @Test
    void countsThousandsOfLateMessagesAndLeavesAllOut() {
        MailboxId inbox = node.inbox(ANNA).id();
        meanwhile = () -> {
            for (int count = 1; count < 4096; count *= 2) {
                var _ = node.mail.copy(ANNA, inbox, UidSet.range(1, count), inbox);
            }
        };

        assertThat(run(new EmailFilter.Not(List.of(HARBOUR))).ids()).isEmpty();
        assertThat(memory.used()).isGreaterThan(4096 * 32);
    }

    @Test
    void takesItsMemoryOnceThoughItRunsAgain() {
        long once = memoryOfAQuery();

        node.counted.repeatsReads = true;

        assertThat(memoryOfAQuery()).isPositive().isEqualTo(once);
    }

    private long memoryOfAQuery() {
        Workspace workspace = new Workspace(Allowance.UNBOUNDED);
        var question = new EmailQuery.Question(new EmailFilter.And(List.of()), List.of(), false);
        var _ = new EmailQuery(node.objects, node.search, new MailboxIndexes(), Duration.ZERO)
                .run(ANNA, question, workspace, run -> run.find(Extent.ALL));
        return workspace.used();
    }

    private Found run(EmailFilter filter) {
        return run(filter, new OvertakenSearch());
    }

    private Found run(EmailFilter filter, WordSearch search) {
        return new EmailQuery(node.objects, search, new MailboxIndexes(), Duration.ofSeconds(30))
                .run(ANNA, new EmailQuery.Question(filter, List.of(), false), memory, run -> run.find(Extent.ALL))
                .orElseThrow();
    }

    private void append() {
        byte[] message = "Subject: harbour\r\n\r\nx\r\n".getBytes(StandardCharsets.US_ASCII);
        MailService.NewMail mail = new MailService.NewMail(node.spool(message), Set.of(), Instant.EPOCH);
        assertThat(node.mail.append(ANNA, node.inbox(ANNA).id(), List.of(mail))).isInstanceOf(WriteResult.Done.class);
    }

    private final class OvertakenSearch implements WordSearch {
        @Override
        public Optional<FoundEmails> find(AccountId account, Words words, Duration timeout) {
            Optional<FoundEmails> found = node.search.find(account, words, timeout);
            meanwhile.run();
            return found;
        }

        @Override
        public TextHits holding(AccountId account, Words text, Duration timeout) {
            return node.search.holding(account, text, timeout);
        }
    }
}
