package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.SetEdit;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.apply.EntryApplier;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Change;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.ResultCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The quota also bounds what rows take beside the messages' octets (ADR 118). */
final class OverheadTest {
    private static final AccountId ANN = new AccountId(1);
    private static final MailboxId INBOX = new MailboxId(1);
    private static final MailboxId DRAFTS = new MailboxId(2);

    /** A message of one octet with these has an overhead of 25,063 octets. */
    private static final List<String> LONG = IntStream.range(100, 200)
            .mapToObj(number -> number + "k".repeat(247))
            .toList();

    /** So many of them fit into 16 MB. */
    private static final int MOST = 638;

    private final RandomSource random = RandomSource.seeded(1);
    private RocksStore store;

    @BeforeEach
    void open(@TempDir Path directory) {
        store = RocksStore.open(directory, (_, _, _) -> {});
        apply(new Command.FormatVersion(LogFormats.RAISED_VALIDITY));
        apply(new Command.CreateAccount("ann", "hash"));
        apply(new Command.SetQuota("ann", 1_000_000));
    }

    @AfterEach
    void close() {
        try (RocksStore closed = store) {
            StoreAudit.check(closed);
        }
    }

    @Test
    void refusesOnlyWhatAddsToAFullOverhead() {
        switchOn();
        IntStream.range(0, MOST).forEach(_ -> append(1, LONG));
        long ordinary = MOST + 1;

        assertThat(append(1, LONG)).isInstanceOf(OperationResult.Refused.class);
        assertThat(change(1, new Change.CopyTo(INBOX))).isInstanceOf(OperationResult.Refused.class);
        assertThat(append(600, List.of("$label1"))).isInstanceOf(OperationResult.Appended.class);
        assertThat(change(ordinary, adding(LONG))).isInstanceOf(OperationResult.Refused.class);
        assertThat(change(1, adding(List.of("\\Seen")))).isInstanceOf(OperationResult.MessagesChanged.class);
        assertThat(change(1, new Change.MoveTo(DRAFTS))).isInstanceOf(OperationResult.MessagesChanged.class);
        var each = (OperationResult.ObjectsChanged) apply(new Command.ChangeEmails(
                ANN, List.of(keywords(ordinary, LONG), keywords(2, List.of()), keywords(ordinary, LONG))));
        assertThat(each.outcomes())
                .extracting(outcome -> outcome.refusal().isPresent())
                .containsExactly(true, false, false);
        apply(new Command.SetQuota("ann", 0));
        assertThat(append(1, LONG)).isInstanceOf(OperationResult.Appended.class);
    }

    @Test
    void countsAMessageOnceAndUntilItIsPurged() {
        switchOn();
        append(1, LONG);
        long ofOne = overhead();
        append(1, LONG);
        change(1, new Change.CopyTo(DRAFTS));

        apply(new Command.ChangeEmails(ANN, List.of(new EmailChange.Destroy(new EmailId(1)))));
        assertThat(overhead()).isGreaterThan(ofOne);
        OneOperation.apply(store, random.operationId(), Instant.EPOCH.plusSeconds(1), new Command.Purge(0));
        assertThat(overhead()).isEqualTo(ofOne).isEqualTo(25_063);
        apply(new Command.DeleteAccount("ann"));
        assertThat(overhead()).isZero();
    }

    @Test
    void appliesAnOlderLogAsOlderVersionsDo() {
        append(1, LONG);

        assertThat(overhead()).isZero();
        assertThat(keywordsOf(INBOX)).hasSize(100);
        switchOn();
        change(1, new Change.CopyTo(DRAFTS));
        assertThat(keywordsOf(DRAFTS)).hasSize(8);
        apply(new Command.ChangeEmails(ANN, List.of(keywords(1, List.of()))));
        assertThat(overhead()).isZero();
    }

    @Test
    void tellsTheWorkOfHeavyRowsAndDoesNotStoreIt() {
        IntStream.range(0, 20).forEach(_ -> append(1, LONG));
        Command seen = new Command.ChangeMessages(ANN, INBOX, UidSet.range(1, 20), adding(List.of("\\Seen")));
        Operation twice = new Operation(random.operationId(), Instant.EPOCH, seen);

        List<Applied> results =
                store.readState(rows -> EntryApplier.compute(rows, new Entry(Instant.EPOCH, List.of(twice, twice)), 99)
                        .results());

        assertThat(results.getFirst().work()).isGreaterThan(100);
        assertThat(results.getLast().work()).isZero();
        assertThat(ResultCodec.decode(ResultCodec.encode(results))).isEqualTo(results);
    }

    private void switchOn() {
        apply(new Command.FormatVersion(LogFormats.COUNTED_OVERHEAD));
    }

    private static Change adding(List<String> flags) {
        return new Change.SetFlags(FlagMode.ADD, flags, Optional.empty());
    }

    private static EmailChange keywords(long email, List<String> keywords) {
        return new EmailChange.Update(
                new EmailId(email), SetEdit.replace(keywords), new SetEdit<>(false, List.of(), List.of()));
    }

    private OperationResult change(long uid, Change change) {
        return apply(new Command.ChangeMessages(ANN, INBOX, UidSet.of(uid), change));
    }

    private OperationResult append(int octets, List<String> flags) {
        Body body = new Body.Inline(BlobId.of(random.bytes(BlobId.BYTES)), new byte[octets]);
        var arrival = new Command.Append.Arrival(new NewMessage(body, new byte[1], List.of()), flags, Instant.EPOCH);
        return apply(new Command.Append(ANN, List.of(INBOX), List.of(arrival)));
    }

    private OperationResult apply(Command command) {
        return OneOperation.apply(store, random.operationId(), Instant.EPOCH, command);
    }

    private long overhead() {
        return store.readState(rows -> rows.number(Table.META, Keys.overhead(ANN)));
    }

    private Set<String> keywordsOf(MailboxId mailbox) {
        return store.read(reads -> reads.mailbox(ANN, mailbox).orElseThrow().keywords());
    }
}
