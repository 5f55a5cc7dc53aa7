package dev.agora.core.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.MailboxInfo;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.Tombstone;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code apply} does with deep trees of mailboxes, long threads and many recipients. */
class ManyThingsTest {
    private static final AccountId ANN = new AccountId(1);

    private SingleNodeMail node;

    @BeforeEach
    void start(@TempDir Path folder) {
        node = new SingleNodeMail(folder);
        node.write(new Command.CreateAccount("ann@example.org", "hash"));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void refusesAMoveThatMakesANameBelowTooDeep() {
        node.useLatestFormat();
        create("a" + "/x".repeat(30));

        assertThat(rename("a", "b/c/a")).isInstanceOf(OperationResult.Refused.class);
        assertThat(node.mail.mailbox(ANN, "b")).isEmpty();
        assertThat(rename("a", "b/a")).isInstanceOf(OperationResult.MailboxChanged.class);
    }

    @Test
    void refusesANewNameThatMakesOneBelowTooLong() {
        node.useLatestFormat();
        create("a/" + "ä".repeat(510));

        assertThat(rename("a", "abcd")).isInstanceOf(OperationResult.Refused.class);
        assertThat(rename("a", "abc")).isInstanceOf(OperationResult.MailboxChanged.class);
    }

    @Test
    void shortensATreeThatAnEarlierFormatLetGrow() {
        node.write(new Command.FormatVersion(LogFormats.BOUNDED_WORK - 1));
        create("a" + "/x".repeat(31));
        assertThat(rename("a", "b/c/a")).isInstanceOf(OperationResult.MailboxChanged.class);
        node.useLatestFormat();

        assertThat(rename("b/c/a", "b/a")).isInstanceOf(OperationResult.MailboxChanged.class);
    }

    @Test
    void asksOnceAStepWhetherAThreadAndABodyRemain() {
        node.writeMany(400, _ -> delivery(1, false));
        MailboxId inbox = node.inbox(ANN).id();
        UidSet all = UidSet.range(1, 400);
        var deleted = new Command.Change.SetFlags(FlagMode.ADD, List.of("\\Deleted"), Optional.empty());
        node.write(new Command.ChangeMessages(ANN, inbox, all, deleted));
        node.write(new Command.ChangeMessages(ANN, inbox, all, new Command.Change.Expunge()));

        WriteSet writes = aWeekLater(new Command.Purge(0));

        assertThat(node.counted.takeScans()).isLessThan(10);
        for (Table table : List.of(Table.THREADS, Table.THREAD_KEYS, Table.BLOBS)) {
            assertThat(writes.writes(table).values()).containsExactly(Optional.empty());
        }
    }

    @Test
    void notesHowFarALongPurgeIsAndForgetsThatAtItsEnd() {
        node.useLatestFormat();
        node.writeMany(1200, _ -> delivery(1, false));
        node.writeMany(
                1200,
                number -> new Command.ChangeEmails(ANN, List.of(new EmailChange.Destroy(new EmailId(number + 1)))));
        node.writeMany(
                1200,
                _ -> new Command.Upload(
                        ANN, new Body.Inline(BlobId.of(RandomSource.secure().bytes(32)), new byte[1])));

        var _ = node.store.read(reads -> {
            WriteSet writes = new WriteSet(reads.rows());
            while (Purge.apply(writes, 0, reads.time().toEpochMilli() + 1) instanceof OperationResult.Running) {
                assertThat(writes.get(Table.META, Keys.PURGED_FROM)).isNotNull();
                assertThat(writes.get(Table.META, Keys.UPLOADS_PURGED_FROM)).isNotNull();
            }
            assertThat(writes.get(Table.META, Keys.PURGED_FROM)).isNull();
            assertThat(writes.isEmpty(Table.UPLOADS, new byte[0])).isTrue();
            assertThat(writes.isEmpty(Table.THREADS, Keys.account(ANN))).isTrue();
            assertThat(writes.isEmpty(Table.EMAILS, Keys.account(ANN))).isTrue();
            return writes;
        });
    }

    @Test
    void forgetsOldFingerprintsAsFastAsNewOnesCome() {
        node.write(new Command.FormatVersion(LogFormats.BOUNDED_WORK - 1));
        node.write(delivery(300, true));
        assertThat(forgottenBy(delivery(300, true))).isEqualTo(18);

        node.useLatestFormat();

        assertThat(forgottenBy(delivery(300, true))).isEqualTo(300);
    }

    /** Goal: each step begins where the last one ended, and no row stays. Method: the steps are computed one on top of the other. */
    @Test
    void removesAnAccountWithoutGoingBackToEarlierTables() {
        node.useLatestFormat();
        node.writeMany(2500, _ -> delivery(1, false));
        OperationId job = new OperationId(9, 9);

        List<Table> left = node.counted.read(reads -> {
            WriteSet writes = new WriteSet(reads.rows());
            int steps = 1;
            while (AccountRemoval.step(writes, ANN, job) instanceof OperationResult.Running) {
                steps++;
            }
            assertThat(node.counted.takeScans())
                    .as("one scan for each step and table, and one for the body in each step of messages")
                    .isLessThan(steps + 20);
            assertThat(writes.writes(Table.BLOBS).values()).containsExactly(Optional.empty());
            return Stream.of(Table.values())
                    .filter(table -> table != Table.RUNS && !writes.isEmpty(table, Keys.account(ANN)))
                    .toList();
        });

        assertThat(left).containsExactly(Table.ACCOUNTS);
    }

    @Test
    void leavesNoMarkOfTombstonesInADeletedAccount() {
        node.useLatestFormat();
        MailboxInfo inbox = node.inbox(ANN);
        var tombstone = new Tombstone.OfObject(ChangeType.MAILBOX, inbox.id().value(), inbox.highestModSeq());
        var removal = new Command.RemoveTombstones(ANN, List.of(tombstone));

        List<Integer> written = node.store.read(reads -> Stream.of(false, true)
                .map(isDeleted -> {
                    WriteSet writes = new WriteSet(reads.rows());
                    if (isDeleted) {
                        writes.delete(Table.ACCOUNTS, Keys.account(ANN));
                    }
                    var _ = Tombstones.remove(writes, removal);
                    return writes.writes(Table.CHANGES).size();
                })
                .toList());

        assertThat(written).containsExactly(2, 0);
    }

    @Test
    void deliversToTheOthersWhenOneInboxHasNoUidLeft() {
        node.useLatestFormat();
        node.write(new Command.CreateAccount("bob@example.org", "hash"));
        Command.Deliver toAnn = (Command.Deliver) delivery(1, false);
        var bob = new Command.Deliver.Target(new AccountId(2), "", Optional.empty(), new byte[] {'x'}, new byte[0]);
        Command both = new Command.Deliver(
                toAnn.message(), List.of(bob, toAnn.recipients().getFirst()));
        long index = node.store.appliedIndex() + 1;

        long delivered = node.store.read(reads -> {
            StoredMailbox inbox = reads.mailbox(ANN, "INBOX").orElseThrow();
            WriteSet state = new WriteSet(reads.rows());
            state.put(
                    Table.MAILBOXES,
                    Keys.mailbox(ANN, inbox.id()),
                    RowCodec.encode(inbox.withUids(new StoredMailbox.Uids(1, Uid.MAX + 1, 1))));
            Entry entry = new Entry(reads.time(), List.of(new Operation(new OperationId(1, 1), reads.time(), both)));
            return EntryApplier.compute(state, entry, index).deliveries(index);
        });

        assertThat(delivered).isEqualTo(1);
    }

    private long forgottenBy(Command command) {
        return aWeekLater(command).writes(Table.DELIVERIES).values().stream()
                .filter(Optional::isEmpty)
                .count();
    }

    /** What a command would write. */
    private WriteSet aWeekLater(Command command) {
        return node.counted.read(reads -> {
            Instant later = reads.time().plus(Duration.ofDays(7));
            Entry entry = new Entry(later, List.of(new Operation(new OperationId(1, 1), later, command)));
            return EntryApplier.compute(reads.rows(), entry, node.store.appliedIndex() + 1)
                    .writes();
        });
    }

    /** Always the same body in the same thread. */
    private static Command delivery(int recipients, boolean hasFingerprints) {
        NewMessage message = new NewMessage(
                new Body.Inline(BlobId.of(new byte[32]), new byte[] {1}),
                new byte[0],
                List.of(new byte[NewMessage.THREAD_KEY_BYTES]));
        RandomSource random = RandomSource.secure();
        return new Command.Deliver(
                message,
                Stream.generate(() -> new Command.Deliver.Target(
                                ANN,
                                "",
                                Optional.empty(),
                                new byte[] {'x'},
                                hasFingerprints ? random.bytes(32) : new byte[0]))
                        .limit(recipients)
                        .toList());
    }

    private void create(String name) {
        node.write(new Command.CreateMailbox(ANN, name, ""));
    }

    private OperationResult rename(String from, String to) {
        return node.write(new Command.RenameMailbox(ANN, from, to));
    }
}
