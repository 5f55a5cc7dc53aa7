package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Metadata;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Reason;
import dev.agora.core.model.SetEdit;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.apply.EntryApplier;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Change;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user cannot make one operation arbitrarily long or large (ADR 70). Each message has one octet. */
final class BoundedWorkTest {
    private static final AccountId ANN = new AccountId(1);
    private static final MailboxId INBOX = new MailboxId(1);
    private static final MailboxId DRAFTS = new MailboxId(2);
    private static final List<String> KEYWORDS =
            IntStream.range(0, 120).mapToObj(number -> "k" + number).toList();

    private final RandomSource random = RandomSource.seeded(1);
    private Instant now = Instant.EPOCH;

    @TempDir
    Path directory;

    private RocksStore store;

    @BeforeEach
    void open() {
        store = RocksStore.open(directory, (_, _, _) -> {});
        apply(new Command.FormatVersion(LogFormats.SKIPPED_IDS));
        apply(new Command.CreateAccount("ann", "hash"));
    }

    @AfterEach
    void close() {
        try (RocksStore closed = store) {
            StoreAudit.check(closed);
        }
    }

    @Test
    void putsAMessageIntoAHundredMailboxesAtMost() {
        bound();
        List<MailboxId> many = mailboxes(StoredEmail.MOST_MAILBOXES);
        List<MailboxId> tooMany = Stream.concat(Stream.of(INBOX), many.stream()).toList();
        append(many, 1, List.of());
        var more = new EmailChange.Update(
                new EmailId(1), new SetEdit<>(false, List.of(), List.of()), SetEdit.replace(tooMany));

        assertThat(refusal(append(tooMany, 1, List.of()))).contains(Reason.TOO_LARGE);
        assertThat(refusal(apply(new Command.ChangeEmails(ANN, List.of(more))))).contains(Reason.TOO_LARGE);
        apply(new Command.ChangeMessages(ANN, many.getFirst(), UidSet.of(1), new Change.CopyTo(INBOX)));
        assertThat(email(1).mailboxes()).hasSize(StoredEmail.MOST_MAILBOXES);
        assertThat(email(2).mailboxes()).containsOnlyKeys(INBOX);
    }

    @Test
    void changesHeavyMessagesInMoreSteps() {
        append(List.of(DRAFTS), 200, KEYWORDS);
        bound();

        int flagging = steps(see(200));
        long unseen = mailbox(DRAFTS).totals().unseen();
        OperationId deletion = random.operationId();
        apply(deletion, new Command.DeleteMailbox(ANN, "Drafts"));
        apply(new Command.Continue(ANN, deletion));

        assertThat(flagging).isEqualTo(5);
        assertThat(unseen).isZero();
        assertThat(email(1).mailboxes()).isEmpty();
        assertThat(email(200).mailboxes()).isNotEmpty();
    }

    @Test
    void countsTheMailboxesOfARefusedChangeToo() {
        List<MailboxId> heavy = mailboxes(120);
        append(heavy, 1, KEYWORDS);
        append(List.of(INBOX), 1, List.of());
        bound();
        List<EmailChange> changes = heavy.stream()
                .<EmailChange>map(mailbox -> new EmailChange.Update(
                        new EmailId(2),
                        SetEdit.replace(List.of()),
                        SetEdit.replace(List.of(mailbox, new MailboxId(999)))))
                .toList();

        var result = (OperationResult.ObjectsChanged) apply(new Command.ChangeEmails(ANN, changes));

        assertThat(result.outcomes())
                .hasSize(100)
                .allMatch(outcome -> outcome.refusal().isPresent());
    }

    @Test
    void listsTheFlagsInARefusalOnlyInAnOlderLog() {
        List<String> tooMany =
                IntStream.range(0, 200).mapToObj(number -> "k" + number).toList();

        var older = (OperationResult.Refused) append(List.of(INBOX), 1, tooMany);
        apply(new Command.FormatVersion(LogFormats.BOUNDED_ROWS));
        var newer = (OperationResult.Refused) append(List.of(INBOX), 1, tooMany);

        assertThat(older.toString()).contains("flags [k0, k1, ", "] are not allowed");
        assertThat(newer.toString()).contains("these 200 flags are not allowed");
    }

    @Test
    void letsNoMessageJoinAThreadThatIsInHundredsOfMailboxes() {
        var reply = new Command.Append.Arrival(
                new NewMessage(body(0, 1), new byte[1], List.of(new byte[16])), List.of(), now);
        List<MailboxId> many = mailboxes(400);
        apply(new Command.Append(ANN, many, List.of(reply)));
        apply(new Command.Append(ANN, List.of(INBOX), List.of(reply)));
        apply(new Command.FormatVersion(LogFormats.BOUNDED_ROWS));

        apply(new Command.Append(ANN, List.of(INBOX), List.of(reply)));

        assertThat(email(2).thread()).as("in an older log").isEqualTo(email(1).thread());
        assertThat(email(3).thread()).isNotEqualTo(email(1).thread());
    }

    @Test
    void refusesToAppendTooManyHeavyMessagesAtOnce() {
        bound();

        assertThat(refusal(append(List.of(DRAFTS), 200, KEYWORDS))).contains(Reason.TOO_LARGE);
        assertThat(refusal(append(List.of(DRAFTS), 256, List.of("\\Seen", "a", "b"))))
                .isEmpty();
    }

    @Test
    void appliesAnOlderLogAsOlderVersionsDo() {
        assertThat(refusal(append(mailboxes(StoredEmail.MOST_MAILBOXES + 1), 1, List.of())))
                .isEmpty();
        assertThat(refusal(append(List.of(DRAFTS), 200, KEYWORDS))).isEmpty();
        assertThat(steps(see(200))).isOne();
    }

    @Test
    void listsMailboxesWithoutTheirKeywords() {
        append(List.of(INBOX), 1, KEYWORDS);

        List<StoredMailbox> listed = store.read(reads -> reads.mailboxes(ANN));

        assertThat(listed.getFirst().keywords()).isEmpty();
        assertThat(mailbox(INBOX).keywords()).isNotEmpty();
    }

    @Test
    void refusesARenameThatMakesANameBelowTooLong() {
        bound();
        apply(new Command.CreateMailbox(ANN, "long/a/" + "x".repeat(1000)));
        apply(new Command.CreateMailbox(ANN, "deep" + "/x".repeat(30)));

        assertThat(refusal(apply(new Command.RenameMailbox(ANN, "long", "y".repeat(22)))))
                .contains(Reason.INVALID);
        assertThat(refusal(apply(new Command.RenameMailbox(ANN, "long", "y".repeat(21)))))
                .isEmpty();
        assertThat(refusal(apply(new Command.RenameMailbox(ANN, "deep", "a/b/c"))))
                .contains(Reason.INVALID);
        assertThat(refusal(apply(new Command.RenameMailbox(ANN, "deep", "a/b"))))
                .isEmpty();
    }

    @Test
    void keepsNoSubscriptionOfADeletedMailboxBeyondTheBound() {
        bound();
        // The rows are given, since each SUBSCRIBE counts all before it.
        WriteSet state = store.readState(rows -> {
            WriteSet given = new WriteSet(rows);
            IntStream.range(0, 10_000)
                    .forEach(name -> given.writes(Table.SUBSCRIPTIONS)
                            .put(Keys.subscription(ANN, "n" + name), Optional.of(new byte[0])));
            Operation deletion = new Operation(random.operationId(), now, new Command.DeleteMailbox(ANN, "Drafts"));
            return EntryApplier.compute(given, new Entry(now, List.of(deletion)), 10)
                    .writes();
        });

        assertThat(state.writes(Table.MAILBOX_NAMES)).hasSize(1);
        assertThat(state.writes(Table.SUBSCRIPTIONS)).isEmpty();
    }

    @Test
    void forgetsTheKeysOfALongThreadInSteps() {
        bound();
        byte[] shared = random.bytes(NewMessage.THREAD_KEY_BYTES);
        var arrivals = Stream.generate(() -> Stream.concat(
                                Stream.of(shared),
                                Stream.generate(() -> random.bytes(NewMessage.THREAD_KEY_BYTES))
                                        .limit(15))
                        .toList())
                .limit(300)
                .map(keys -> new Command.Append.Arrival(
                        new NewMessage(body(0, 1), new byte[1], keys), List.of("\\Deleted"), now))
                .toList();
        apply(new Command.Append(ANN, List.of(INBOX), arrivals));
        steps(new Command.ChangeMessages(ANN, INBOX, UidSet.range(1, 300), new Change.Expunge()));
        now = now.plusSeconds(1);

        assertThat(apply(new Command.Purge(0))).isInstanceOf(OperationResult.Running.class);
        assertThat(apply(new Command.Purge(0))).isInstanceOf(OperationResult.Done.class);
        assertThat(List.of(Table.EMAILS, Table.THREADS, Table.THREAD_KEYS, Table.THREAD_PARTS, Table.DUE, Table.BLOBS))
                .allMatch(table -> store.readState(state -> state.isEmpty(table, new byte[0])));
    }

    @Test
    void boundsIdentitiesByOctetsAndPushSubscriptionsByNumber() {
        bound();

        assertThat(refusal(create(ObjectKind.IDENTITY, 8, 64 * 1024))).isEmpty();
        assertThat(refusal(create(ObjectKind.IDENTITY, 1, 1))).contains(Reason.OVER_QUOTA);
        assertThat(refusal(create(ObjectKind.PUSH_SUBSCRIPTION, 100, 1))).isEmpty();
        assertThat(refusal(create(ObjectKind.PUSH_SUBSCRIPTION, 1, 1))).contains(Reason.OVER_QUOTA);
    }

    @Test
    void boundsRecentUploadsTogetherByTheQuota() {
        apply(new Command.SetQuota("ann", 100));
        apply(new Command.Upload(ANN, body(1, 60))); // The older format does not count it.
        bound();

        assertThat(refusal(apply(new Command.Upload(ANN, body(2, 60))))).isEmpty();
        assertThat(refusal(apply(new Command.Upload(ANN, body(2, 60)))))
                .as("the same again")
                .isEmpty();
        assertThat(refusal(apply(new Command.Upload(ANN, body(3, 60))))).contains(Reason.OVER_QUOTA);
        now = now.plusSeconds(1);
        apply(new Command.Purge(0));
        assertThat(store.<Long>read(reads -> reads.uploaded(ANN))).isZero();
    }

    @Test
    void deletesTheOldestUploadsUntilANewOneFits() {
        apply(new Command.SetQuota("ann", 100));
        apply(new Command.FormatVersion(LogFormats.LEFTOVERS_GO));
        append(List.of(DRAFTS), 1, List.of());
        for (int name : List.of(0, 3, 2, 1, 3)) { // The first one is a message's body too.
            now = now.plusSeconds(1);
            apply(new Command.Upload(ANN, body(name, 25)));
        }

        assertThat(refusal(apply(new Command.Upload(ANN, body(4, 100))))).contains(Reason.OVER_QUOTA);
        assertThat(refusal(apply(new Command.Upload(ANN, body(5, 50))))).isEmpty();

        assertThat(IntStream.range(0, 6).filter(this::isKept)).containsExactly(0, 1, 3, 5);
        assertThat(store.<Long>read(reads -> reads.uploaded(ANN))).isEqualTo(100);
        now = now.plusSeconds(1);
        apply(new Command.Purge(0));
        assertThat(store.<Boolean>readState(state -> state.isEmpty(Table.META, Keys.text("upload"))))
                .isTrue();
    }

    @Test
    void deletesAtMostAThousandUploadsForOne() {
        apply(new Command.SetQuota("ann", 1001));
        apply(new Command.FormatVersion(LogFormats.LEFTOVERS_GO));
        IntStream.range(0, 1001).forEach(name -> apply(new Command.Upload(ANN, body(name, 1))));

        assertThat(refusal(apply(new Command.Upload(ANN, body(2000, 1001))))).contains(Reason.OVER_QUOTA);
        assertThat(refusal(apply(new Command.Upload(ANN, body(2000, 1000))))).isEmpty();
    }

    @Test
    void deletesUploadsFromAfterTheClocksWereSetBack() {
        apply(new Command.SetQuota("ann", 100));
        apply(new Command.FormatVersion(LogFormats.LEFTOVERS_GO));
        now = Instant.parse("2040-01-01T00:00:00Z");
        apply(new Command.Upload(ANN, body(1, 10)));
        now = Instant.parse("2030-01-01T00:00:00Z");
        apply(new Command.Upload(ANN, body(2, 90)));

        assertThat(refusal(apply(new Command.Upload(ANN, body(3, 90))))).isEmpty();
    }

    private boolean isKept(int name) {
        return store.read(reads -> reads.blob(body(name, 0).blob())).isPresent();
    }

    /** Some clients save a draft by uploading and importing it, again and again. */
    @Test
    void countsNoUploadThatBecameAMessage() {
        apply(new Command.SetQuota("ann", 100));
        bound();
        for (int draft = 1; draft <= 3; draft++) {
            Body body = body(draft, 60);
            var arrival = new Command.Append.Arrival(new NewMessage(body, new byte[1], List.of()), List.of(), now);

            assertThat(refusal(apply(new Command.Upload(ANN, body)))).isEmpty();
            apply(new Command.Append(ANN, List.of(DRAFTS), List.of(arrival)));
            apply(new Command.ChangeEmails(ANN, List.of(new EmailChange.Destroy(new EmailId(draft)))));
        }
        now = now.plusSeconds(1);
        apply(new Command.Purge(0));

        assertThat(store.<Long>read(reads -> reads.uploaded(ANN))).isZero();
        assertThat(List.of(Table.UPLOADS, Table.BLOBS))
                .allMatch(table -> store.readState(state -> state.isEmpty(table, new byte[0])));
    }

    @Test
    void letsOnlyMetadataThatDoesNotGrowIntoAFullAccount() {
        int largest = Metadata.MOST_OCTETS;
        for (int entry = 1; entry < Metadata.MOST_OCTETS_OF_ALL / largest; entry++) {
            setMetadata("/private/large" + entry, largest);
        }
        setMetadata("/private/first", largest - 1);
        setMetadata("/private/last", 1);

        assertThat(setMetadata("/private/last", 1)).isEmpty();
        assertThat(setMetadata("/private/last", 2)).contains(Reason.OVER_QUOTA);
        assertThat(setMetadata("/private/more", 1)).contains(Reason.OVER_QUOTA);
        assertThat(setMetadata("/private/first", largest - 2)).isEmpty();
        assertThat(setMetadata("/private/last", 2)).isEmpty();
    }

    /** Returns why it was refused. */
    private Optional<Reason> setMetadata(String name, int octets) {
        var entry = new Command.SetMetadata.Entry(name, Optional.of(new byte[octets]));
        return refusal(apply(new Command.SetMetadata(ANN, Optional.empty(), List.of(entry))));
    }

    private void bound() {
        apply(new Command.FormatVersion(LogFormats.BOUNDED_WORK));
    }

    private static Command see(int count) {
        Change seen = new Change.SetFlags(FlagMode.ADD, List.of("\\Seen"), Optional.empty());
        return new Command.ChangeMessages(ANN, DRAFTS, UidSet.range(1, count), seen);
    }

    private List<MailboxId> mailboxes(int count) {
        return IntStream.range(0, count)
                .mapToObj(
                        number -> ((OperationResult.MailboxChanged) apply(new Command.CreateMailbox(ANN, "m" + number)))
                                .mailbox())
                .toList();
    }

    private static Body body(int name, int octets) {
        byte[] digest = new byte[BlobId.BYTES];
        digest[0] = (byte) name;
        digest[1] = (byte) (name >> 8);
        return new Body.Inline(BlobId.of(digest), new byte[octets]);
    }

    private OperationResult append(List<MailboxId> mailboxes, int count, List<String> flags) {
        var arrival = new Command.Append.Arrival(new NewMessage(body(0, 1), new byte[1], List.of()), flags, now);
        return apply(new Command.Append(ANN, mailboxes, Collections.nCopies(count, arrival)));
    }

    private OperationResult create(ObjectKind kind, int count, int octets) {
        return apply(new Command.SetObjects(
                ANN, kind, Collections.nCopies(count, new ObjectChange(0, Optional.of(new byte[octets])))));
    }

    /** Why the operation was refused, or the last of its objects. */
    private static Optional<Reason> refusal(OperationResult result) {
        if (result instanceof OperationResult.ObjectsChanged changed) {
            return changed.outcomes().getLast().refusal().map(OperationResult.Refused::reason);
        }
        return result instanceof OperationResult.Refused refused ? Optional.of(refused.reason()) : Optional.empty();
    }

    /** Does a job to its end, and returns how many steps it took. */
    private int steps(Command command) {
        OperationId job = random.operationId();
        OperationResult result = apply(job, command);
        int steps = 1;
        for (; result instanceof OperationResult.Running; steps++) {
            result = apply(new Command.Continue(ANN, job));
        }
        return steps;
    }

    private OperationResult apply(Command command) {
        return apply(random.operationId(), command);
    }

    private OperationResult apply(OperationId id, Command command) {
        return OneOperation.apply(store, id, now, command);
    }

    private StoredEmail email(long id) {
        return store.read(reads -> reads.messages(ANN).email(new EmailId(id)).orElseThrow());
    }

    private StoredMailbox mailbox(MailboxId id) {
        return store.read(reads -> reads.mailbox(ANN, id).orElseThrow());
    }
}
