package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.UidSet;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Change;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.Reason;
import dev.agora.core.store.command.ResultCodec;
import dev.agora.core.store.row.UidBlock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A COPY or MOVE of several steps that is refused after its first one. Each message has one octet. */
final class FailingCopyTest {
    private static final AccountId ANN = new AccountId(1);
    private static final int MESSAGES = 1200;
    private static final UidSet ALL = UidSet.range(1, MESSAGES);

    private final RandomSource random = RandomSource.seeded(1);

    @TempDir
    Path directory;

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

    @Test
    void removesItsCopiesWhenALaterStepExceedsTheQuota() {
        apply(new Command.FormatVersion(LogFormats.WHOLE_COPIES));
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

    @Test
    void appliesAnOlderLogAsOlderVersionsDo() {
        apply(new Command.SetQuota("ann", MESSAGES + 600));
        assertThat(finish(begin(new Change.CopyTo(source)))).isInstanceOf(OperationResult.MessagesChanged.class);
        OperationId copy = begin(new Change.CopyTo(target));

        apply(new Command.DeleteMailbox(ANN, "Drafts"));

        assertRefused(finish(copy), Reason.NOT_FOUND);
        assertThat(uids(target)).isEqualTo(UidSet.range(1, 500));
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
        Entry entry = new Entry(Instant.EPOCH, List.of(new Operation(id, Instant.EPOCH, command)));
        AppliedEntry at = new AppliedEntry(1, store.lastApplied().index() + 1);
        return ResultCodec.decode(store.apply(at, CommandCodec.encode(entry)))
                .getFirst()
                .result();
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
