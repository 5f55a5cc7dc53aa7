package dev.agora.core.store.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.SetEdit;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Change;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.Tombstone;
import dev.agora.core.store.row.UidBlock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random commands: two replicas get the same bytes from the same log, and both hold what a simple model holds. */
class StorePropertyTest {
    private static final List<String> NAMES = List.of("INBOX", "Sent", "a", "b", "c");
    private static final List<String> FLAGS = List.of("\\Deleted", "\\Flagged", "\\Seen", "todo");
    private static final List<FlagMode> MODES = List.of(FlagMode.REPLACE, FlagMode.ADD, FlagMode.REMOVE);
    private static final long GRACE = 50;
    private static final int ENTRIES = 120;

    private final Map<AccountId, MailModel> models = new TreeMap<>();

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void holdsWhatTheModelHoldsAndTheSameBytesOnEachReplica(long seed) {
        RandomSource random = RandomSource.seeded(seed);
        try (RocksStore one = open("one");
                RocksStore other = open("other")) {
            for (int number = 1; number <= 2; number++) {
                models.put(new AccountId(number), new MailModel());
                apply(one, other, List.of(operation(random, 0, new Command.CreateAccount("u" + number, "hash"))));
            }
            for (int entry = 1; entry <= ENTRIES; entry++) {
                step(one, other, random, entry);
                if (entry % 30 == 0) {
                    compare(one);
                }
            }
            assertThat(rows(one)).isEqualTo(rows(other)).hasSizeGreaterThan(100);
            apply(one, other, List.of(operation(random, 1_000_000, new Command.Purge(GRACE))));
            StoreAudit.check(one);
        }
    }

    /** What is derived of messages stays right when commands by ids and those of IMAP come in turn. */
    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13, 14})
    void keepsWhatIsDerivedWhenObjectsChangeByTheirIds(long seed) {
        RandomSource random = RandomSource.seeded(seed);
        AccountId account = new AccountId(1);
        try (RocksStore one = open("one");
                RocksStore other = open("other")) {
            apply(one, other, List.of(operation(random, 0, new Command.CreateAccount("u", "hash"))));
            for (int entry = 1; entry <= 2 * ENTRIES; entry++) {
                Command command = random.below(2) == 0
                        ? byId(one, account, random)
                        : command(one, account, new MailModel(), random);
                apply(one, other, List.of(operation(random, entry * 10L, command)));
                if (entry % 20 == 0) {
                    StoreAudit.check(one);
                }
            }
            assertThat(rows(one)).isEqualTo(rows(other)).hasSizeGreaterThan(100);
        }
    }

    /** Many heavy messages make jobs of several steps, which meet other commands and the deletion of their mailboxes and their account. */
    @ParameterizedTest
    @ValueSource(longs = {21, 22, 23})
    void keepsWhatIsDerivedWhenJobsMeetOddCommands(long seed) {
        RandomSource random = RandomSource.seeded(seed);
        AccountId account = new AccountId(1);
        try (RocksStore one = open("one");
                RocksStore other = open("other")) {
            apply(one, other, List.of(operation(random, 0, new Command.FormatVersion(LogFormats.CURRENT.highest()))));
            apply(one, other, List.of(operation(random, 0, new Command.CreateAccount("u", "hash"))));
            for (int entry = 1; entry <= ENTRIES; entry++) {
                List<Operation> operations = new ArrayList<>();
                operations.add(operation(random, entry * 10L, odd(one, account, random)));
                operations.add(operation(
                        random,
                        entry * 10L,
                        random.below(2) == 0
                                ? byId(one, account, random)
                                : command(one, account, new MailModel(), random)));
                apply(one, other, operations);
                if (entry % 40 == 0) {
                    StoreAudit.check(one);
                }
            }
            apply(one, other, List.of(operation(random, 10_000, new Command.DeleteAccount("u"))));
            for (var jobs = one.read(MailReads::jobs); !jobs.isEmpty(); jobs = one.read(MailReads::jobs)) {
                apply(
                        one,
                        other,
                        jobs.stream()
                                .map(job -> operation(random, 10_000, new Command.Continue(account, job.id())))
                                .toList());
            }

            assertThat(rows(one))
                    .isEqualTo(rows(other))
                    .noneMatch(row -> row.matches("(EMAILS|MAILBOXES|THREADS|UID_MAPS|BLOB_USES|BLOBS) .*"));
        }
    }

    private Command odd(RocksStore store, AccountId account, RandomSource random) {
        MailboxId source = id(store, account, pick(NAMES, random));
        MailboxId target = id(store, account, pick(NAMES, random));
        UidSet uids = UidSet.range(1 + random.below(50), 150);
        List<String> flags = IntStream.range(0, 100 + random.below(40))
                .mapToObj(number -> "k" + number)
                .toList();
        return switch (random.below(8)) {
            case 0 -> new Command.ChangeMessages(account, source, uids, new Change.CopyTo(target));
            case 1 -> new Command.ChangeMessages(account, source, uids, new Change.MoveTo(target));
            case 2 ->
                new Command.ChangeMessages(
                        account,
                        source,
                        uids,
                        new Change.SetFlags(MODES.get(random.below(MODES.size())), flags, Optional.empty()));
            case 3 ->
                new Command.RenameMailbox(
                        account,
                        pick(NAMES, random),
                        pick(List.of("", "a/a", "b//", "inbox/c", "x".repeat(1024)), random));
            case 4 -> {
                var twice = new EmailChange.Destroy(new EmailId(1 + random.below(200)));
                yield new Command.ChangeEmails(account, List.of(twice, twice));
            }
            case 5 -> {
                byte[] bytes = random.bytes(1);
                NewMessage message = new NewMessage(new Body.Inline(digest(bytes), bytes), bytes, List.of());
                Instant received = Instant.ofEpochMilli(random.below(2) == 0 ? Long.MIN_VALUE : Long.MAX_VALUE);
                yield new Command.Append(
                        account,
                        List.of(source, target, source),
                        Collections.nCopies(70, new Command.Append.Arrival(message, flags, received)));
            }
            default ->
                store.read(MailReads::jobs).stream()
                        .findFirst()
                        .<Command>map(job -> new Command.Continue(account, job.id()))
                        .orElseGet(() -> new Command.CreateMailbox(account, pick(NAMES, random)));
        };
    }

    private static Command byId(RocksStore store, AccountId account, RandomSource random) {
        List<MailboxId> mailboxes = store.read(reads ->
                reads.mailboxes(account).stream().map(StoredMailbox::id).toList());
        MailboxId mailbox = mailboxes.get(random.below(mailboxes.size()));
        EmailId email = new EmailId(1 + random.below(60));
        return switch (random.below(7)) {
            case 0 -> new Command.ChangeEmails(account, List.of(new EmailChange.Destroy(email)));
            case 1, 2, 3 ->
                new Command.ChangeEmails(
                        account,
                        List.of(new EmailChange.Update(
                                email,
                                new SetEdit<>(random.below(2) == 0, List.of(pick(FLAGS, random)), List.of("todo")),
                                random.below(2) == 0
                                        ? SetEdit.replace(List.of(mailbox))
                                        : new SetEdit<>(false, List.of(mailbox), List.of(new MailboxId(1))))));
            case 4 -> {
                MailboxFields fields = new MailboxFields(
                        Optional.of(random.below(2) * mailbox.value()),
                        Optional.of(pick(NAMES, random)),
                        Optional.empty(),
                        Optional.of(random.below(5)),
                        Optional.empty());
                yield new Command.ChangeMailbox(
                        account, random.below(3) == 0 ? Optional.empty() : Optional.of(mailbox), fields);
            }
            case 5 -> new Command.DropMailbox(account, mailbox, random.below(2) == 0);
            default -> {
                Command last = new Command.DropMailbox(account, mailbox, true);
                Position state = new Position(random.below(400));
                yield new Command.IfInState(account, ChangeType.EMAIL, state, last);
            }
        };
    }

    private void step(RocksStore one, RocksStore other, RandomSource random, int entry) {
        AccountId account = new AccountId(1 + random.below(2));
        MailModel model = models.getOrDefault(account, new MailModel());
        Command command = command(one, account, model, random);
        Operation operation = operation(random, entry * 10L, command);
        List<Operation> operations = new ArrayList<>(List.of(operation));
        if (random.below(4) == 0) {
            // A repeat in the same entry, or of any earlier one, changes nothing.
            operations.add(operation);
        }
        apply(one, other, operations);
        if (random.below(5) == 0) {
            apply(one, other, List.of(operation));
        }
    }

    private Command command(RocksStore store, AccountId account, MailModel model, RandomSource random) {
        String name = pick(NAMES, random);
        String to = pick(NAMES, random);
        List<Long> uids = List.of(1L + random.below(6), 1L + random.below(12), 1L + random.below(20));
        UidSet named = UidSet.of(uids.stream().mapToLong(Long::longValue).toArray());
        return switch (random.below(14)) {
            case 0 -> {
                model.create(name);
                yield new Command.CreateMailbox(account, name);
            }
            case 1 -> {
                model.delete(name);
                yield new Command.DeleteMailbox(account, name);
            }
            case 2 -> {
                String from = name.equals("INBOX") ? "a" : name;
                model.rename(from, to);
                yield new Command.RenameMailbox(account, from, to);
            }
            case 3, 4 -> {
                int mode = random.below(MODES.size());
                List<String> flags = List.of(pick(FLAGS, random), "\\Deleted");
                MailboxId mailbox = id(store, account, name);
                model.flag(name, uids, mode, flags);
                yield new Command.ChangeMessages(
                        account, mailbox, named, new Change.SetFlags(MODES.get(mode), flags, Optional.empty()));
            }
            case 5 -> transfer(store, account, new Change.CopyTo(id(store, account, to)), name, named);
            case 6 -> transfer(store, account, new Change.MoveTo(id(store, account, to)), name, named);
            case 7, 8 -> {
                MailboxId mailbox = id(store, account, name);
                model.expunge(name, uids);
                yield new Command.ChangeMessages(account, mailbox, named, new Change.Expunge());
            }
            case 9 ->
                random.below(2) == 0
                        ? new Command.Purge(GRACE)
                        : new Command.RemoveTombstones(account, store.read(reads -> tombstones(reads, account)));
            case 10 ->
                store.read(MailReads::jobs).stream()
                        .findFirst()
                        .<Command>map(job -> new Command.Continue(job.account(), job.id()))
                        .orElseGet(() -> new Command.Purge(GRACE));
            default -> arrival(store, account, model, random, name);
        };
    }

    private static List<Tombstone> tombstones(MailReads reads, AccountId account) {
        Position last = reads.account(account).map(StoredAccount::position).orElse(Position.NONE);
        return reads.tombstones(account, Position.NONE, last, 20);
    }

    private Command transfer(RocksStore store, AccountId account, Change change, String from, UidSet uids) {
        MailModel model = models.getOrDefault(account, new MailModel());
        MailboxId target = change instanceof Change.CopyTo(MailboxId copy) ? copy : ((Change.MoveTo) change).target();
        String to = NAMES.stream()
                .filter(name -> id(store, account, name).equals(target))
                .findFirst()
                .orElse("nowhere");
        model.transfer(from, uids.toList().stream().map(Uid::value).toList(), to, change instanceof Change.MoveTo);
        return new Command.ChangeMessages(account, id(store, account, from), uids, change);
    }

    private Command arrival(RocksStore store, AccountId account, MailModel model, RandomSource random, String name) {
        byte[] bytes = ("message " + random.below(9)).getBytes(StandardCharsets.US_ASCII);
        BlobId blob = digest(bytes);
        boolean isLarge = bytes[bytes.length - 1] % 2 == 0;
        long octets = isLarge ? 100_000 + bytes.length : bytes.length;
        Body body = isLarge ? new Body.Stored(blob, octets) : new Body.Inline(blob, bytes);
        byte[] key = new byte[NewMessage.THREAD_KEY_BYTES];
        key[0] = (byte) random.below(6);
        NewMessage message = new NewMessage(body, bytes, random.below(3) == 0 ? List.of() : List.of(key));
        if (random.below(2) == 0) {
            byte[] header = new byte[random.below(40)];
            model.add("INBOX", blob, octets + header.length);
            return new Command.Deliver(
                    message,
                    List.of(new Command.Deliver.Target(account, "", Optional.empty(), header, random.bytes(32))));
        }
        model.add(name, blob, octets, "\\Seen");
        var arrival = new Command.Append.Arrival(message, List.of("\\Seen"), Instant.EPOCH);
        return new Command.Append(account, List.of(id(store, account, name)), List.of(arrival));
    }

    private void compare(RocksStore store) {
        StoreAudit.check(store);
        models.forEach((account, model) -> assertThat(describe(store, account)).isEqualTo(model.describe()));
    }

    private static Map<String, String> describe(RocksStore store, AccountId account) {
        return store.read(reads -> {
            Map<String, String> described = new HashMap<>();
            MessageReads messages = reads.messages(account);
            for (StoredMailbox mailbox : reads.mailboxes(account)) {
                TreeMap<Long, String> mails = new TreeMap<>();
                UidSet uids = messages.uids(mailbox.id(), UidBlock.Bit.PRESENT, 1);
                messages.emails(mailbox.id(), uids, (uid, email) -> {
                    mails.put(
                            uid.value(),
                            email.flags(mailbox.id()) + " " + email.content().blob() + " "
                                    + email.content().octets());
                    return true;
                });
                described.put(mailbox.name(), mailbox.uids().next() + " " + mails);
            }
            return described;
        });
    }

    private static MailboxId id(RocksStore store, AccountId account, String name) {
        return store.read(reads -> reads.mailbox(account, name).map(StoredMailbox::id))
                .orElse(new MailboxId(999_999));
    }

    private static void apply(RocksStore one, RocksStore other, List<Operation> operations) {
        byte[] entry = CommandCodec.encode(new Entry(operations.getLast().at(), operations));
        AppliedEntry at = new AppliedEntry(1, one.lastApplied().index() + 1);
        assertThat(one.apply(at, entry)).isEqualTo(other.apply(at, entry));
    }

    private RocksStore open(String name) {
        return RocksStore.open(directory.resolve(name), (account, types, position) -> {});
    }

    private static Operation operation(RandomSource random, long millis, Command command) {
        return new Operation(random.operationId(), Instant.ofEpochMilli(millis), command);
    }

    private static String pick(List<String> all, RandomSource random) {
        return all.get(random.below(all.size()));
    }

    private static BlobId digest(byte[] bytes) {
        try {
            return BlobId.of(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static List<String> rows(RocksStore store) {
        return store.readState(state -> {
            List<String> rows = new ArrayList<>();
            for (Table table : Table.values()) {
                state.scanPrefix(
                        table,
                        new byte[0],
                        (key, value) ->
                                rows.add(table + " " + HexFormat.of().formatHex(key) + " " + Arrays.hashCode(value)));
            }
            return rows;
        });
    }
}
