package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.model.SetEdit;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Change;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.Tombstone;
import dev.agora.core.store.row.UidBlock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that are refused, or overtaken by other writers, after their first step. Each message has one octet. */
final class OvertakenJobsTest {
    private static final AccountId ANN = new AccountId(1);
    private static final int MESSAGES = 1200;
    private static final UidSet ALL = UidSet.range(1, MESSAGES);

    private final RandomSource random = RandomSource.seeded(1);

    @TempDir
    Path directory;

    private Instant now = Instant.EPOCH;
    private RocksStore store;
    private MailboxId source;
    private MailboxId target;

    @BeforeEach
    void fill() {
        open();
        apply(new Command.FormatVersion(LogFormats.EXACT_CHANGES));
        apply(new Command.CreateAccount("ann", "hash"));
        source = mailbox("Drafts");
        target = mailbox("Archive");
        append(source, MESSAGES);
    }

    private void open() {
        store = RocksStore.open(directory, (_, _, _) -> {});
    }

    @AfterEach
    void close() {
        try (RocksStore closed = store) {
            StoreAudit.check(closed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {LogFormats.WHOLE_COPIES, LogFormats.OVERTAKEN_JOBS, LogFormats.CLEAN_REFUSALS})
    void removesItsCopiesWhenALaterStepExceedsTheQuota(int format) {
        apply(new Command.FormatVersion(format));
        apply(new Command.SetQuota("ann", MESSAGES + 1100));

        OperationId copy = begin(new Change.CopyTo(source));

        assertRefused(finish(copy), Reason.OVER_QUOTA);
        assertThat(uids(source)).isEqualTo(ALL);
        assertThat(octets()).isEqualTo(MESSAGES);
        assertThat(store.read(MailReads::jobs)).isEmpty();
        assertRefused(apply(copy, change(source, ALL, new Change.CopyTo(source))), Reason.OVER_QUOTA);
    }

    @Test
    void removesOnlyItsOwnCopiesWhenTheSourceIsDeleted() {
        apply(new Command.FormatVersion(LogFormats.WHOLE_COPIES));
        OperationId copy = begin(new Change.CopyTo(target));
        append(target, 1);
        step(copy);
        apply(change(target, UidSet.range(1, 10), new Change.MoveTo(mailbox("Trash"))));

        apply(new Command.DeleteMailbox(ANN, "Drafts"));

        assertRefused(finish(copy), Reason.NOT_FOUND);
        assertThat(uids(target)).isEqualTo(UidSet.of(501));
        assertThat(uids(mailbox("Trash")).size()).isEqualTo(10);
    }

    @Test
    void keepsTheOriginalsWhenTheTargetIsDeleted() {
        apply(new Command.FormatVersion(LogFormats.WHOLE_COPIES));
        OperationId copy = begin(new Change.CopyTo(target));
        OperationId deletion = random.operationId();

        apply(deletion, new Command.DeleteMailbox(ANN, "Archive"));
        finish(deletion);

        assertRefused(finish(copy), Reason.NOT_FOUND);
        assertThat(uids(source)).isEqualTo(ALL);
        assertThat(octets()).isEqualTo(MESSAGES);
    }

    @Test
    void goesOnRemovingAfterARestart() {
        apply(new Command.FormatVersion(LogFormats.WHOLE_COPIES));
        apply(new Command.SetQuota("ann", MESSAGES + 1100));
        OperationId copy = begin(new Change.CopyTo(source));
        step(copy);
        step(copy);
        step(copy);
        assertThat(uids(source).size()).as("one step removes 500").isEqualTo(MESSAGES + 500);

        store.close();
        open();

        assertRefused(finish(copy), Reason.OVER_QUOTA);
        assertThat(uids(source)).isEqualTo(ALL);
    }

    /** RFC 6851 §3.3: each message is either moved or untouched. */
    @Test
    void keepsWhatAMoveHasMovedBeforeItExceedsTheQuota() {
        apply(new Command.FormatVersion(LogFormats.WHOLE_COPIES));
        finish(begin(new Change.CopyTo(target)));
        apply(new Command.SetQuota("ann", MESSAGES + 600));

        assertRefused(finish(begin(new Change.MoveTo(target))), Reason.OVER_QUOTA);

        assertThat(uids(source)).isEqualTo(UidSet.range(501, MESSAGES));
        assertThat(uids(target)).isEqualTo(UidSet.range(1, MESSAGES + 500));
    }

    /** RFC 2180 §4.4.2. */
    @Test
    void copiesMessagesThatLeaveTheSourceMeanwhile() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        OperationId copy = begin(new Change.CopyTo(target));
        apply(change(source, UidSet.range(501, 600), new Change.MoveTo(mailbox("Trash"))));
        apply(change(source, UidSet.range(601, 700), new Change.MoveTo(source)));
        apply(new Command.ChangeEmails(ANN, List.of(new EmailChange.Destroy(new EmailId(MESSAGES)))));

        assertCopiedAll(changed(copy));
        assertThat(octets()).isEqualTo(MESSAGES);
    }

    @Test
    void copiesAMessageOnceThatIsNamedByItsOldAndItsNewUid() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        apply(change(source, UidSet.of(1), new Change.MoveTo(source)));

        apply(change(source, UidSet.of(1, MESSAGES + 1), new Change.CopyTo(target)));

        assertThat(uids(target)).isEqualTo(UidSet.of(1));
    }

    @Test
    void copiesAllWhenTheSourceIsDeletedMeanwhile() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        OperationId copy = begin(new Change.CopyTo(target));
        OperationId deletion = random.operationId();
        apply(deletion, new Command.DeleteMailbox(ANN, "Drafts"));
        finish(deletion);

        assertCopiedAll(changed(copy));
    }

    @Test
    void passesOverMessagesThatArePurgedMeanwhile() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        OperationId copy = begin(new Change.CopyTo(target));
        apply(new Command.ChangeEmails(ANN, List.of(new EmailChange.Destroy(new EmailId(MESSAGES)))));
        now = now.plusSeconds(2);
        apply(new Command.Purge(1000));

        assertThat(changed(copy).copied()).isEqualTo(UidSet.range(1, MESSAGES - 1));
    }

    /** JMAP has moved the first message to where its copy was. */
    @Test
    void keepsACopyThatHasBecomeTheOnlyPlaceOfItsMessage() {
        OperationId copy = beginACopyThatWillExceedTheQuota();
        update(new SetEdit<>(false, List.of(), List.of()), SetEdit.replace(List.of(target)));

        assertRefused(finish(copy), Reason.OVER_QUOTA);

        assertThat(uids(target)).isEqualTo(UidSet.of(1, 2));
        assertThat(octets()).isEqualTo(MESSAGES);
    }

    @Test
    void keepsACopyWhoseOriginalIsMarkedDeleted() {
        OperationId copy = beginACopyThatWillExceedTheQuota();
        apply(change(source, UidSet.of(1), new Change.SetFlags(FlagMode.ADD, List.of("\\Deleted"), Optional.empty())));

        assertRefused(finish(copy), Reason.OVER_QUOTA);

        assertThat(uids(target)).isEqualTo(UidSet.of(1, 2));
    }

    @Test
    void keepsTheCopiesWhoseSourceIsBeingDeleted() {
        OperationId copy = beginACopyThatWillExceedTheQuota();
        OperationId deletion = random.operationId();
        apply(deletion, new Command.DeleteMailbox(ANN, "Drafts"));

        assertRefused(finish(copy), Reason.OVER_QUOTA);
        finish(deletion);

        assertThat(uids(target).size()).isGreaterThan(500);
    }

    /** The target has the last message already, so its copy needs room. */
    private OperationId beginACopyThatWillExceedTheQuota() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        apply(change(source, UidSet.of(MESSAGES), new Change.CopyTo(target)));
        apply(new Command.SetQuota("ann", MESSAGES));
        return begin(new Change.CopyTo(target));
    }

    @Test
    void setsKeywordsWhileAnotherMailboxOfTheMessageIsDeleted() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        finish(begin(new Change.CopyTo(target)));
        OperationId deletion = random.operationId();
        apply(deletion, new Command.DeleteMailbox(ANN, "Drafts"));

        assertThat(update(SetEdit.replace(List.of("\\Seen")), new SetEdit<>(false, List.of(), List.of())))
                .isEmpty();
        assertThat(update(SetEdit.replace(List.of()), new SetEdit<>(false, List.of(), List.of(target))))
                .as("the refusal to leave its last mailbox")
                .isPresent();
        assertThat(finish(deletion)).isInstanceOf(OperationResult.Done.class);
    }

    @Test
    void givesEachMessageToOneOfTwoMoves() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        OperationId first = begin(new Change.MoveTo(target));
        OperationId second = begin(new Change.MoveTo(mailbox("Trash")));

        assertThat(changed(first).copied()).isEqualTo(ALL.without(UidSet.range(501, 1000)));
        assertThat(changed(second).copied()).isEqualTo(UidSet.range(501, 1000));
        assertThat(uids(source)).isEqualTo(UidSet.EMPTY);
        assertThat(uids(target).size() + uids(mailbox("Trash")).size()).isEqualTo(MESSAGES);
    }

    @Test
    void givesEachMessageToOneOfTwoConditionalStores() {
        apply(new Command.FormatVersion(LogFormats.OVERTAKEN_JOBS));
        Optional<Position> seen = Optional.of(store.applied(ANN));
        OperationId first = begin(new Change.SetFlags(FlagMode.ADD, List.of("one"), seen));
        OperationId second = begin(new Change.SetFlags(FlagMode.ADD, List.of("other"), seen));

        assertThat(changed(second).modified()).isEqualTo(UidSet.range(1, 500));
        assertThat(changed(first).modified()).isEqualTo(UidSet.range(501, MESSAGES));
    }

    private OperationResult.MessagesChanged changed(OperationId job) {
        return (OperationResult.MessagesChanged) finish(job);
    }

    private void assertCopiedAll(OperationResult.MessagesChanged done) {
        assertThat(done.copied()).isEqualTo(ALL);
        assertThat(done.made()).isEqualTo(ALL);
        assertThat(uids(target)).isEqualTo(ALL);
    }

    /** Changes the first message as JMAP does, and returns the refusal. */
    private Optional<OperationResult.Refused> update(SetEdit<String> keywords, SetEdit<MailboxId> mailboxes) {
        Command update =
                new Command.ChangeEmails(ANN, List.of(new EmailChange.Update(new EmailId(1), keywords, mailboxes)));
        return ((OperationResult.ObjectsChanged) apply(update))
                .outcomes()
                .getFirst()
                .refusal();
    }

    @Test
    void appliesAnOlderLogAsOlderVersionsDo() {
        apply(new Command.SetQuota("ann", MESSAGES + 600));
        assertThat(finish(begin(new Change.CopyTo(source)))).isInstanceOf(OperationResult.MessagesChanged.class);
        OperationId copy = begin(new Change.CopyTo(target));

        apply(new Command.DeleteMailbox(ANN, "Drafts"));

        assertRefused(finish(copy), Reason.NOT_FOUND);
        assertThat(uids(target)).isEqualTo(UidSet.range(1, 500));
    }

    @Test
    void keepsATwinWhoseOriginalIsMarkedDeleted() {
        apply(new Command.FormatVersion(LogFormats.CLEAN_REFUSALS));
        apply(new Command.SetQuota("ann", MESSAGES + 600));
        OperationId copy = begin(new Change.CopyTo(source));
        finish(begin(new Change.SetFlags(FlagMode.ADD, List.of("\\Deleted"), Optional.empty())));

        assertRefused(finish(copy), Reason.OVER_QUOTA);
        finish(begin(new Change.Expunge()));

        assertThat(uids(source)).isEqualTo(UidSet.range(MESSAGES + 1, MESSAGES + 500));
    }

    @Test
    void takesNoUidForARefusedUpdate() {
        apply(new Command.FormatVersion(LogFormats.CLEAN_REFUSALS));
        List<String> tooMany =
                IntStream.range(0, 129).mapToObj(number -> "k" + number).toList();

        assertThat(update(SetEdit.replace(tooMany), SetEdit.replace(List.of(target))))
                .isPresent();
        append(target, 1);

        assertThat(uids(target)).isEqualTo(UidSet.of(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {LogFormats.CLEAN_REFUSALS, LogFormats.NOTED_PROGRESS})
    void leavesNoRowOfAMailboxWhoseTombstonesArePurgedMeanwhile(int format) {
        apply(new Command.FormatVersion(format));
        finish(begin(new Change.MoveTo(target)));
        Tombstone last = store.read(
                        reads -> reads.tombstones(ANN, Position.NONE, new Position(Long.MAX_VALUE - 1), MESSAGES))
                .getLast();
        OperationId job = random.operationId();
        apply(job, new Command.DeleteMailbox(ANN, "Drafts"));
        step(job);
        assertThat(hasRows(Table.JOB_PROGRESS, Keys.operation(job))).isEqualTo(format == LogFormats.NOTED_PROGRESS);

        apply(new Command.RemoveTombstones(ANN, List.of(last)));
        finish(job);

        assertThat(hasRows(Table.VANISHED, Keys.mailbox(ANN, source))).isFalse();
    }

    private boolean hasRows(Table table, byte[] prefix) {
        return store.read(reads -> !reads.rows().isEmpty(table, prefix));
    }

    private static void assertRefused(OperationResult result, Reason reason) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        OperationResult.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(reason));
    }

    private void append(MailboxId mailbox, int count) {
        byte[] bytes = {'x'};
        NewMessage message = new NewMessage(new Body.Inline(BlobId.of(new byte[32]), bytes), bytes, List.of());
        var arrival = new Command.Append.Arrival(message, List.of(), Instant.EPOCH);
        assertThat(apply(new Command.Append(ANN, List.of(mailbox), Collections.nCopies(count, arrival))))
                .isInstanceOf(OperationResult.Appended.class);
    }

    private static Command change(MailboxId mailbox, UidSet uids, Change change) {
        return new Command.ChangeMessages(ANN, mailbox, uids, change);
    }

    private OperationId begin(Change change) {
        OperationId job = random.operationId();
        assertThat(apply(job, change(source, ALL, change))).isInstanceOf(OperationResult.Running.class);
        return job;
    }

    private OperationResult step(OperationId job) {
        return apply(new Command.Continue(ANN, job));
    }

    private OperationResult finish(OperationId job) {
        OperationResult result = step(job);
        return result instanceof OperationResult.Running ? finish(job) : result;
    }

    private OperationResult apply(Command command) {
        return apply(random.operationId(), command);
    }

    private OperationResult apply(OperationId id, Command command) {
        return OneOperation.apply(store, id, now, command);
    }

    private MailboxId mailbox(String name) {
        return store.read(reads -> reads.mailbox(ANN, name).orElseThrow().id());
    }

    private UidSet uids(MailboxId mailbox) {
        return store.read(reads -> reads.messages(ANN).uids(mailbox, UidBlock.Bit.PRESENT, 1));
    }

    private long octets() {
        return store.read(reads -> reads.account(ANN).orElseThrow().storage().octets());
    }
}
