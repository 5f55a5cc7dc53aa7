package dev.agora.core.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MailService;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.Ids;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;
import dev.agora.core.raft.recovery.Standing;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where ids begin after a restore, and after an account was deleted. */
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
            assertThat(((Standing.Counted) node.store.contents()).accounts()).isOne();
        }
    }

    /** An operator goes on from today's copy, and ten minutes later from last week's instead. */
    @Test
    void goesOnFromAnOlderCopyAboveANewerOne(@TempDir Path folder) {
        StoredMailbox.Uids newer = uidsOfANewEpoch(folder.resolve("newer"), 1024, Duration.ofDays(7));
        StoredMailbox.Uids older =
                uidsOfANewEpoch(folder.resolve("older"), 1, Duration.ofDays(7).plusMinutes(10));

        assertThat(older.next()).isGreaterThan(newer.next());
    }

    private static StoredMailbox.Uids uidsOfANewEpoch(Path folder, int messages, Duration age) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            var _ = numbersOfNewAccount(node);
            AccountId ann = new AccountId(1);
            MailboxId inbox = node.inbox(ann).id();
            for (int count = 1; count < messages; count *= 2) {
                var _ = node.mail.copy(ann, inbox, UidSet.range(1, count), inbox);
            }
            node.store.beginEpoch(7, node.store.read(MailReads::time).plus(age));
            return node.store
                    .read(reads -> reads.mailbox(ann, inbox))
                    .orElseThrow()
                    .uids();
        }
    }

    /** An IMAP client knows an account by its address alone, and keeps mail by UIDVALIDITY and UID, or by EMAILID. */
    @Test
    void repeatsNoNumberInAnAccountThatIsMadeAgain(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.useLatestFormat();
            List<String> first = numbersOfNewAccount(node);
            node.write(new Command.CreateAccount("bob@example.org", "hash"));
            node.write(new Command.DeleteAccount(ANN));
            node.write(new Command.DeleteAccount("bob@example.org"));

            assertThat(numbersOfNewAccount(node)).doesNotContainAnyElementsOf(first);
        }
    }

    @Test
    void countsFromOneAgainInAnOlderFormat(@TempDir Path folder) {
        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            node.write(new Command.FormatVersion(LogFormats.SKIPPED_IDS));
            var _ = numbersOfNewAccount(node);
            node.write(new Command.DeleteAccount(ANN));

            assertThat(numbersOfNewAccount(node)).contains("m1", "e1");
        }
    }

    /** Makes Ann's account with one message, and returns its ids and UIDVALIDITYs. */
    private static List<String> numbersOfNewAccount(SingleNodeMail node) {
        AccountId account =
                ((OperationResult.AccountChanged) node.write(new Command.CreateAccount(ANN, "hash"))).account();
        var message = new MailService.NewMail(node.spool(new byte[] {'x'}), Set.of(), Instant.EPOCH);
        node.mail.append(account, node.inbox(account).id(), List.of(message));
        List<String> numbers = new ArrayList<>();
        for (StoredMailbox mailbox : node.store.read(reads -> reads.mailboxes(account))) {
            numbers.add(Ids.of(mailbox.id()));
            numbers.add("UIDVALIDITY " + mailbox.uids().validity());
        }
        for (StoredEmail email :
                node.store.read(reads -> reads.messages(account).from(new EmailId(1), 1))) {
            numbers.add(Ids.of(email.id()));
            numbers.add(Ids.of(email.thread()));
        }
        return numbers;
    }

    @Test
    void waitsForItsLogFormat() {
        assertThat(LogFormats.CURRENT.of(new Command.SkipIds(1))).isEqualTo(LogFormats.SKIPPED_IDS);
    }
}
