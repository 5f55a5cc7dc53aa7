package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.mail.DeliveryService.Recipient;
import dev.agora.core.mail.DeliveryService.Resolution;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.Listing;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.search.FoundEmails;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.PasswordLogins;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.row.StoredEmail;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mail, deliveries and accounts over a store on disk and a log of one node. */
class ReplicatedMailTest {
    private static final byte[] MESSAGE =
            "Received: by mta\r\nSubject: hello\r\n\r\nbody\r\n".getBytes(StandardCharsets.US_ASCII);

    @TempDir
    Path directory;

    private SingleNodeMail node;
    private ReplicatedMail mail;
    private ReplicatedDelivery delivery;
    private ReplicatedAccounts accounts;
    private AccountId ann;

    @BeforeEach
    void open() {
        start();
        ann = done(accounts.add("Ann@Example.org", "secret"));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private void start() {
        node = new SingleNodeMail(directory);
        mail = node.mail;
        delivery = node.delivery;
        accounts = node.accounts;
    }

    @Test
    void countsAWrongPasswordOnceOverSeveralConnections() throws InterruptedException {
        Callable<LoginOutcome> login = () -> node.logins.verify("ann@example.org", "old");

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(Collections.nCopies(5, login)))
                    .map(Future::resultNow)
                    .containsOnlyOnce(new LoginOutcome.Denied(false));
        }
    }

    @Test
    void countsTheSameWrongPasswordOnce() {
        assertThat(node.logins.verify("ann@example.org", "old")).isEqualTo(new LoginOutcome.Denied(false));
        assertThat(node.logins.verify("ann@example.org", "old")).isEqualTo(new LoginOutcome.Denied(true));
        assertThat(node.logins.verify("ann@example.org", "guess")).isEqualTo(new LoginOutcome.Denied(false));

        done(accounts.edit("ann@example.org").setPassword("old"));

        assertThat(node.logins.verify("ann@example.org", "old")).isInstanceOf(LoginOutcome.Accepted.class);
    }

    @Test
    void createsTheSpecialMailboxesWithAnAccount() {
        assertThat(mail.mailboxes(ann).stream().map(MailboxInfo::name))
                .containsExactly("INBOX", "Archive", "Drafts", "Junk", "Sent", "Trash");
        assertThat(mail.mailbox(ann, "Sent").orElseThrow().role()).contains("sent");
    }

    @Test
    void verifiesPasswordsAndForgetsTheOldOne() {
        assertThat(node.logins.verify("ann@example.ORG", "secret")).isInstanceOf(LoginOutcome.Accepted.class);
        assertThat(node.logins.verify("ann@example.org", "wrong")).isInstanceOf(LoginOutcome.Denied.class);
        assertThat(node.logins.verify("nobody@example.org", "secret")).isInstanceOf(LoginOutcome.Denied.class);

        done(accounts.edit("ann@example.org").setPassword("other"));

        assertThat(node.logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Denied.class);
        assertThat(node.logins.verify("ann@example.org", "other")).isInstanceOf(LoginOutcome.Accepted.class);
    }

    @Test
    void aDisabledAccountDoesNotLogInAndKeepsItsPassword() {
        assertThat(node.logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Accepted.class);
        done(accounts.edit("Ann@example.org").setEnabled(false));
        assertThat(node.logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Denied.class);
        done(accounts.edit("ann@example.org").setPassword("other"));
        assertThat(node.logins.verify("ann@example.org", "other")).isInstanceOf(LoginOutcome.Denied.class);

        done(accounts.edit("ann@example.org").setEnabled(true));

        assertThat(node.logins.verify("ann@example.org", "other")).isInstanceOf(LoginOutcome.Accepted.class);
        assertThat(accounts.list(Listing.Request.FIRST).rows().getFirst().isDisabled())
                .isFalse();
    }

    @Test
    void aCredentialIsCurrentUntilThePasswordChanges() {
        LoginOutcome.Accepted login = (LoginOutcome.Accepted) node.logins.verify("ann@example.org", "secret");
        PasswordLogins otherNode = new PasswordLogins(
                node.store, node.writer, RandomSource.secure(), PasswordLogins.Policy.STANDARD, () -> false);
        assertThat(node.logins.isCurrent(ann, login.credential())).isTrue();
        assertThat(otherNode.recognize(ann, login.credential())).isEqualTo(login);
        assertThat(otherNode.vouch("ann@example.org")).isEqualTo(login);

        done(accounts.edit("ann@example.org").setEnabled(false));
        assertThat(otherNode.recognize(ann, login.credential())).isInstanceOf(LoginOutcome.Denied.class);
        assertThat(otherNode.vouch("ann@example.org")).isInstanceOf(LoginOutcome.Denied.class);

        done(accounts.edit("ann@example.org").setEnabled(true));
        done(accounts.edit("ann@example.org").setPassword("secret"));
        assertThat(node.logins.isCurrent(ann, login.credential())).isFalse();
        assertThat(otherNode.recognize(ann, login.credential())).isInstanceOf(LoginOutcome.Denied.class);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void resolvesASubAddressThatIsMadeToTakeLong() {
        assertThat(recipient("ann+" + "Σ".repeat(100_000) + "@example.org").mailbox())
                .isEmpty();
    }

    @Test
    void deliversTwoHeaderLinesAndTheMessageAsItCame() {
        var recipient = recipient("ANN+sent@example.org");

        var results = delivery.deliver("bob@there.net", List.of(recipient), spool(MESSAGE));

        assertThat(done(results.getFirst()).isRepeat()).isFalse();
        MailboxInfo sent = mail.mailbox(ann, "Sent").orElseThrow();
        MessageRow row = rows(ann, sent.id()).getFirst();
        assertThat(new String(bytes(mail.bytes(List.of(row)).get(0)), StandardCharsets.US_ASCII))
                .isEqualTo("Return-Path: <bob@there.net>\r\nDelivered-To: ANN+sent@example.org\r\n"
                        + new String(MESSAGE, StandardCharsets.US_ASCII));
        assertThat(delivery.resolve("nobody@example.org")).isInstanceOf(Resolution.NoSuchUser.class);
    }

    @Test
    void storesARepeatWithAnotherReceivedLineOnce() {
        String sent = "Received: from mta\r\n\r\ntext";
        for (String host : List.of("one", "two")) {
            Spool message = spool(sent.getBytes(StandardCharsets.US_ASCII));
            message.trace("Received: by " + host + "\r\n");
            done(delivery.deliver("", List.of(recipient("ann@example.org")), message)
                    .getFirst());
        }

        assertThat(rows(ann, node.inbox(ann).id()))
                .map(row -> new String(bytes(mail.bytes(List.of(row)).get(0)), StandardCharsets.US_ASCII))
                .containsExactly("Return-Path: <>\r\nDelivered-To: ann@example.org\r\nReceived: by one\r\n" + sent);
    }

    /** Without a Received field of the MTA, equal bytes may be a second message. */
    @ParameterizedTest
    @CsvSource({
        "DKIM-Signature, Received, 10, 1",
        "authentication-results, received, 100000, 1",
        "X-Original-To, Received-SPF, 10, 2",
        "Return-Path, Received, 10, 2"
    })
    void knowsARepeatByAReceivedFieldBelowThoseOfFilters(String first, String second, int octets, int stored) {
        String sent = first + ": a\r\n b\r\n" + second + ": c\r\n\r\nReceived: in the body\r\n" + "x".repeat(octets);
        for (int attempt = 0; attempt < 2; attempt++) {
            Spool message = spool(sent.getBytes(StandardCharsets.US_ASCII));
            done(delivery.deliver("", List.of(recipient("ann@example.org")), message)
                    .getFirst());
        }

        assertThat(node.inbox(ann).messages()).isEqualTo(stored);
    }

    @Test
    void refusesOnlyNewMailWhileTheDisksHaveNoRoom() {
        var recipient = recipient("ann@example.org");
        done(delivery.deliver("bob@there.net", List.of(recipient), spool(MESSAGE))
                .getFirst());
        MailboxInfo inbox = node.inbox(ann);
        UidSet uids = UidSet.of(1);
        node.noSpace = Optional.of("the disk of node 1 is short of space");

        assertThat(delivery.deliver("bob@there.net", List.of(recipient), spool(MESSAGE)))
                .containsExactly(new WriteResult.Refused<>(Reason.NO_SPACE, node.noSpace.get()));
        assertThat(appendTo(inbox.id(), MESSAGE))
                .isEqualTo(new WriteResult.Refused<>(Reason.NO_SPACE, node.noSpace.get()));
        MailboxInfo trash = mail.mailbox(ann, "Trash").orElseThrow();
        done(mail.copy(ann, inbox.id(), uids, trash.id()));
        done(mail.store(ann, inbox.id(), uids, add("\\Deleted"), Optional.empty()));
        assertThat(done(mail.expunge(ann, inbox.id(), uids))).isEqualTo(1);
    }

    @Test
    void refusesMailOverTheQuotaUntilThereIsRoomAgain() {
        var recipient = recipient("ann@example.org");
        MailboxInfo inbox = node.inbox(ann);
        done(accounts.edit("ann@example.org").setQuota(1000));
        append(new byte[600], "\\Deleted");

        assertThat(delivery.deliver("bob@there.net", List.of(recipient), spool(new byte[600])))
                .singleElement()
                .isInstanceOfSatisfying(
                        WriteResult.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Reason.OVER_QUOTA));
        assertThat(appendTo(inbox.id(), new byte[401])).isInstanceOf(WriteResult.Refused.class);
        done(mail.expunge(ann, inbox.id(), UidSet.of(1)));
        append(new byte[1000]);

        assertThat(mail.storage(ann)).isEqualTo(new StorageUse(1000, OptionalLong.of(1000)));
    }

    @Test
    void changesManyMessagesInStepsAndLeavesWhatChangedBefore() {
        MailboxInfo inbox = node.inbox(ann);
        List<MailService.NewMail> messages = new ArrayList<>();
        for (int number = 0; number < 1200; number++) {
            messages.add(new MailService.NewMail(spool(MESSAGE), Set.of(), Instant.EPOCH));
        }
        UidSet uids = done(mail.append(ann, inbox.id(), messages)).uids();
        assertThat(uids).isEqualTo(UidSet.range(1, 1200));
        Position before = mail.content(ann, inbox.id()).orElseThrow().position();
        done(mail.store(ann, inbox.id(), UidSet.of(1199), add("\\Deleted"), Optional.empty()));
        int entries = node.log.entries.size();

        FlagsStored stored = done(mail.store(ann, inbox.id(), uids, add("\\Deleted"), Optional.of(before)));

        assertThat(node.log.entries).hasSize(entries + 3);
        assertThat(stored.modified()).isEqualTo(UidSet.of(1199));
        assertThat(rows(ann, inbox.id()))
                .hasSize(1200)
                .allMatch(row -> row.flags().contains("\\Deleted"))
                .allMatch(row -> row.uid().value() == 1199
                        || stored.own().stream().anyMatch(range -> range.contains(row.modSeq())));
        MailboxInfo trash = mail.mailbox(ann, "Trash").orElseThrow();
        assertThat(done(mail.copy(ann, inbox.id(), uids, trash.id())).target()).isEqualTo(uids);
        assertThat(done(mail.expunge(ann, inbox.id(), uids))).isEqualTo(1200);
        Position last = new Position(Long.MAX_VALUE);
        assertThat(mail.gone(ann, inbox.id(), before, last)).isEqualTo(uids);
        assertThat(mail.gone(ann, inbox.id(), before, before).isEmpty()).isTrue();
        assertThat(mail.gone(ann, inbox.id(), last, last).isEmpty()).isTrue();
        assertThat(mail.storage(ann).octets()).isEqualTo(1200L * MESSAGE.length);
    }

    /** What was lost before the epoch may have had the next UIDs and ids, and clients remember them. */
    @Test
    void givesOutNoUidAndNoIdAgainInANewEpoch() {
        MailboxInfo before = node.inbox(ann);

        long floor = node.store
                .read(reads -> reads.firstPositionAfter(node.store.history(), 0))
                .value();
        Instant later = Instant.ofEpochMilli(floor / Position.OPERATIONS_PER_ENTRY + 500_000);
        node.store.beginEpoch(7, later);
        node.store.beginEpoch(7, later);

        assertThat(done(appendTo(before.id(), MESSAGE)).uids().first()).isEqualTo(2_000_500);
        assertThat(node.inbox(ann).uidValidity()).isEqualTo(before.uidValidity());
        assertThat(done(mail.create(ann, "new", Optional.empty())).id().value()).isGreaterThan(1_000_000);
        List<StoredEmail> emails = node.store.read(reads -> reads.messages(ann).from(new EmailId(1), 2));
        assertThat(emails).map(StoredEmail::id).containsExactly(new EmailId(2_000_501));
        assertThat(done(accounts.add("bob@example.org", "secret")).value()).isEqualTo(2_000_502);
    }

    @Test
    void removesADeletedMailboxAtOnceAndADeletedAccountByItself() {
        MailboxId work = done(mail.create(ann, "work", Optional.empty())).id();
        done(appendTo(work, MESSAGE));

        done(mail.delete(ann, "work"));

        assertThat(mail.mailbox(ann, "work")).isEmpty();
        assertThat(mail.storage(ann).octets()).isZero();
        done(accounts.edit("ann@example.org").setAlias("Anna@example.org", true));
        assertThat(recipient("anna@example.org").account()).isEqualTo(ann);
        append(MESSAGE);
        done(accounts.edit("ann@example.org").delete());
        assertThat(node.logins.verify("ann@example.org", "secret")).isInstanceOf(LoginOutcome.Denied.class);
        Awaitility.await("nothing of it is left")
                .atMost(Duration.ofMinutes(1))
                .until(() -> node.store.read(reads -> reads.jobs().isEmpty()
                        && reads.messages(ann).from(new EmailId(1), 1).isEmpty()));
    }

    @Test
    void keepsALargeMessageInOneFileForAllRecipients() throws IOException {
        AccountId ben = done(accounts.add("ben@example.org", "secret"));
        byte[] large = RandomSource.seeded(3).bytes(3_000_000);
        var recipients = List.of(recipient("ann@example.org"), recipient("ben@example.org"));

        try (Spool message = spool(large)) {
            delivery.deliver("bob@there.net", recipients, message).forEach(ReplicatedMailTest::done);
        }

        for (AccountId account : List.of(ann, ben)) {
            MailboxInfo inbox = mail.mailbox(account, "INBOX").orElseThrow();
            byte[] read = bytes(mail.bytes(rows(account, inbox.id())).get(0));
            assertThat(inbox.octets()).isEqualTo(read.length);
            assertThat(java.util.Arrays.copyOfRange(read, read.length - large.length, read.length))
                    .isEqualTo(large);
        }
        assertThat(node.log.entries.getLast()).hasSizeLessThan(1000);
        try (var files = java.nio.file.Files.walk(directory.resolve("blobs"))) {
            assertThat(files.filter(java.nio.file.Files::isRegularFile)).hasSize(1);
        }
    }

    @Test
    void answersARetriedDeliveryAndStoresItOnce() {
        var recipient = recipient("ann@example.org");
        delivery.deliver("bob@there.net", List.of(recipient), spool(MESSAGE));

        var again = delivery.deliver("bob@there.net", List.of(recipient), spool(MESSAGE));

        assertThat(done(again.getFirst()).isRepeat()).isTrue();
        assertThat(mail.mailbox(ann, "inbox").orElseThrow().messages()).isOne();
    }

    @Test
    void appliesOnceWhenTheLogDidNotKnowWhetherItCommitted() {
        node.log.outcomes.add(new CommitOutcome.Unknown<>("cut"));

        AppendedUids appended = append(MESSAGE, "\\seen");

        assertThat(appended.uids()).isEqualTo(UidSet.of(1));
        assertThat(node.log.entries)
                .as("the account, and one try that the replica shows")
                .hasSize(2);
        assertThat(mail.mailbox(ann, "INBOX").orElseThrow().messages()).isOne();
    }

    @Test
    void flagsCopiesMovesAndExpunges() {
        MailboxId inbox = node.inbox(ann).id();
        MailboxId work = done(mail.create(ann, "work/now/", Optional.empty())).id();
        for (int i = 0; i < 3; i++) {
            append(MESSAGE);
        }

        done(mail.store(ann, inbox, UidSet.of(2), add("\\DELETED", "Todo"), Optional.empty()));
        var copied = done(mail.copy(ann, inbox, UidSet.of(1, 9), work));
        var moved = done(mail.move(ann, inbox, UidSet.of(3), work));
        assertThat(rows(ann, inbox).getLast().flags()).containsExactly("\\Deleted", "Todo");
        long gone = done(mail.expunge(ann, inbox, UidSet.of(1, 2)));

        assertThat(copied).isEqualTo(new CopiedUids(copied.uidValidity(), UidSet.of(1), UidSet.of(1)));
        assertThat(moved.target()).isEqualTo(UidSet.of(2));
        assertThat(gone).isOne();
        assertThat(rows(ann, inbox))
                .singleElement()
                .satisfies(row -> assertThat(row.email())
                        .as("a copy is the same message in another mailbox")
                        .isEqualTo(rows(ann, work).getFirst().email()));
        assertThat(mail.mailbox(ann, "work")).isPresent();
        done(mail.delete(ann, "work/now"));
        assertThat(mail.delete(ann, "INBOX")).isInstanceOf(WriteResult.Refused.class);
    }

    @Test
    void showsAMessageThatASessionStillNumbers() {
        MailboxId inbox = node.inbox(ann).id();
        append(MESSAGE, "\\Deleted");
        done(mail.expunge(ann, inbox, UidSet.of(1)));
        List<MessageRow> rows = new ArrayList<>();

        mail.messages(ann, inbox, UidSet.of(1), rows::add);

        assertThat(mail.content(ann, inbox).orElseThrow().uids()).isEqualTo(UidSet.EMPTY);
        assertThat(bytes(mail.bytes(rows).get(0))).isEqualTo(MESSAGE);
    }

    @Test
    void namesTheMessagesOfAMailboxByTheirIds() {
        MailboxId inbox = node.inbox(ann).id();
        for (int message = 0; message < 20; message++) {
            append(MESSAGE);
        }
        List<EmailId> emails = rows(ann, inbox).stream().map(MessageRow::email).toList();

        FoundEmails one = FoundEmails.of(List.of(emails.get(1)));
        FoundEmails many = FoundEmails.of(emails.subList(2, 20).reversed());

        assertThat(mail.withEmails(ann, inbox, UidSet.range(1, 20), one)).isEqualTo(UidSet.of(2));
        assertThat(mail.withEmails(ann, inbox, UidSet.range(3, 20), one)).isEqualTo(UidSet.EMPTY);
        assertThat(mail.withEmails(ann, inbox, UidSet.range(1, 19), many)).isEqualTo(UidSet.range(3, 19));
        assertThat(mail.withEmails(ann, inbox, UidSet.of(1, 3), FoundEmails.ALL))
                .isEqualTo(UidSet.of(1, 3));
        assertThat(mail.withEmails(ann, inbox, UidSet.EMPTY, FoundEmails.ALL)).isEqualTo(UidSet.EMPTY);
    }

    private static FlagChange add(String... flags) {
        return new FlagChange(FlagMode.ADD, Set.of(flags));
    }

    @Test
    void givesARecreatedMailboxAnotherUidValidity() {
        MailboxInfo first = done(mail.create(ann, "x", Optional.empty()));
        done(mail.rename(ann, "x", "y"));
        assertThat(mail.mailbox(ann, "y").orElseThrow().uidValidity()).isEqualTo(first.uidValidity());
        done(mail.delete(ann, "y"));

        MailboxInfo second = done(mail.create(ann, "x", Optional.empty()));

        assertThat(second.uidValidity()).isGreaterThan(first.uidValidity());
    }

    @Test
    void keepsEverythingOverARestart() {
        MailboxInfo inbox = node.inbox(ann);
        append(MESSAGE);
        MailboxContent before = mail.content(ann, inbox.id()).orElseThrow();
        close();

        start();

        assertThat(mail.content(ann, inbox.id())).contains(before);
        assertThat(node.store.lastApplied().index()).isEqualTo(2);
    }

    @Test
    void refusesADirectoryInUse() {
        assertThatThrownBy(() -> RocksStore.open(directory.resolve("store"), (a, b, c) -> {}))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("is in use");
    }

    private AppendedUids append(byte[] bytes, String... flags) {
        return done(appendTo(node.inbox(ann).id(), bytes, flags));
    }

    private WriteResult<AppendedUids> appendTo(MailboxId mailbox, byte[] bytes, String... flags) {
        return mail.append(ann, mailbox, List.of(new MailService.NewMail(spool(bytes), Set.of(flags), Instant.EPOCH)));
    }

    private List<MessageRow> rows(AccountId account, MailboxId mailbox) {
        List<MessageRow> rows = new ArrayList<>();
        mail.messages(
                account, mailbox, mail.content(account, mailbox).orElseThrow().uids(), rows::add);
        return rows;
    }

    private static byte[] bytes(MessageRead read) {
        assertThat(read).isInstanceOf(MessageRead.Found.class);
        MessageBytes found = ((MessageRead.Found) read).bytes();
        byte[] all = new byte[found.size()];
        found.copy(0, all, 0, all.length);
        return all;
    }

    private Recipient recipient(String address) {
        return ((Resolution.Found) delivery.resolve(address)).recipient();
    }

    private Spool spool(byte[] bytes) {
        return node.spool(bytes);
    }

    private static <T> T done(WriteResult<T> result) {
        assertThat(result).isInstanceOf(WriteResult.Done.class);
        return ((WriteResult.Done<T>) result).value();
    }
}
