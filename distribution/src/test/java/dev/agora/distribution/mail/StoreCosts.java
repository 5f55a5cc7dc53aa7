package dev.agora.distribution.mail;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.UidSet;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Command.Change;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.ResultCodec;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.UidBlock;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What reading and writing costs in the store itself, with one account of a million messages: no network, no log, no other node. */
final class StoreCosts implements Row {
    private static final AccountId ACCOUNT = new AccountId(1);
    private static final MailboxId INBOX = new MailboxId(1);
    private static final int MAILBOXES = 500;
    private static final int LISTED = 50;
    private static final int AN_ENTRY = 32;
    private static final int REPEATS = 21;
    private static final int FLAGGED = 50_000;
    private static final double NANOS_OF_MILLI = 1e6;

    private final RandomSource random = RandomSource.seeded(1);

    @Override
    public String name() {
        return "store";
    }

    @Override
    public List<Figure> measure(Stage stage) throws Exception {
        int messages = stage.scale().stored();
        try (RocksStore store = RocksStore.open(stage.folder("store"), (account, types, position) -> {})) {
            apply(store, List.of(new Command.CreateAccount("reader@agora.example", "hash")));
            for (int mailbox = 0; mailbox < MAILBOXES; mailbox++) {
                apply(store, List.of(new Command.CreateMailbox(ACCOUNT, "box" + mailbox)));
            }
            double delivery = fill(store, messages);
            String size = Figure.number(messages);
            double all = time(() -> latest(store, Optional.empty()));
            double box = time(() -> latest(store, Optional.of(INBOX)));
            double tree = time(() -> store.read(reads -> reads.mailboxes(ACCOUNT)));
            double select = time(() -> uids(store));
            List<Figure> figures = new ArrayList<>(List.of(
                    figure("newest 50 of " + size + ", of all mailboxes", "ms", all, 1),
                    figure("newest 50 of a mailbox of " + size, "ms", box, 1),
                    figure("all of " + MAILBOXES + " mailboxes with their totals", "ms", tree, 5),
                    figure("UIDs of a mailbox of " + size + ", for SELECT", "ms", select, 20),
                    figure("what a session holds of it", "KB", held(store), 200),
                    figure("a delivery's apply, " + AN_ENTRY + " an entry, processor time", "ms", delivery, 0.25)));
            figures.addAll(flags(store, UidSet.range(1, FLAGGED), "the first time, right after the deliveries"));
            stage.pass(stage.scale().warmUp());
            figures.addAll(flags(store, UidSet.range(FLAGGED + 1, 2 * FLAGGED), "others, after a pause"));
            return figures;
        }
    }

    private static Figure figure(String what, String unit, double measured, double limit) {
        return Figure.of(what, unit, Double.NaN, measured, Bar.atMost(measured, limit, unit));
    }

    /** Delivers; returns the processor time of one delivery over the last part of them. */
    private double fill(RocksStore store, int messages) {
        int counted = messages / 10;
        long begun = 0;
        for (int delivered = 0; delivered < messages; delivered += AN_ENTRY) {
            if (delivered >= messages - counted && begun == 0) {
                begun = processorTime();
            }
            List<Command> entry = new ArrayList<>();
            for (int number = 0; number < AN_ENTRY; number++) {
                entry.add(delivery());
            }
            apply(store, entry);
        }
        return (processorTime() - begun) / NANOS_OF_MILLI / counted;
    }

    private Command delivery() {
        byte[] bytes = random.bytes(BlobId.BYTES);
        NewMessage message = new NewMessage(
                new Body.Inline(BlobId.of(bytes), random.bytes(1000)),
                random.bytes(300),
                List.of(random.bytes(NewMessage.THREAD_KEY_BYTES)));
        return new Command.Deliver(
                message,
                List.of(new Command.Deliver.Target(ACCOUNT, "", Optional.empty(), new byte[70], random.bytes(32))));
    }

    private static long processorTime() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static UidSet uids(RocksStore store) {
        return store.read(reads -> reads.messages(ACCOUNT).uids(INBOX, UidBlock.Bit.PRESENT, 1));
    }

    private static List<EmailId> latest(RocksStore store, Optional<MailboxId> mailbox) {
        return store.read(reads -> {
            List<EmailId> emails = new ArrayList<>();
            reads.messages(ACCOUNT)
                    .list(mailbox)
                    .latestFirst(TimeRange.ALL, row -> emails.add(row.email()) && emails.size() < LISTED);
            return emails;
        });
    }

    /** Kilobytes of a session's numbering after every second message was removed, which is the worst case. */
    private static double held(RocksStore store) {
        UidSet.Builder sparse = new UidSet.Builder();
        uids(store).iterator().forEachRemaining((long uid) -> {
            if (uid % 2 == 0) {
                sparse.add(uid);
            }
        });
        return sparse.build().octets() / 1000.0;
    }

    /** Marks many messages as read, and then asks what changed. */
    private List<Figure> flags(RocksStore store, UidSet uids, String when) throws IOException {
        int count = uids.size();
        Position before =
                store.read(reads -> reads.account(ACCOUNT).orElseThrow().position());
        Command change = new Command.ChangeMessages(
                ACCOUNT, INBOX, uids, new Change.SetFlags(FlagMode.ADD, List.of("\\Seen"), Optional.empty()));
        Times steps = new Times();
        Times whole = new Times();
        List<Command> next = new ArrayList<>(List.of(change));
        whole.take(() -> {
            while (!next.isEmpty()) {
                steps.take(() -> {
                    OperationResult result =
                            apply(store, List.of(next.removeFirst())).getFirst().result();
                    if (result instanceof OperationResult.Running) {
                        next.add(job(store));
                    }
                });
            }
        });
        List<EmailId> changed = new ArrayList<>();
        double changes = time(() -> {
            changed.clear();
            return store.read(reads -> {
                reads.messages(ACCOUNT).changedSince(before, List.of(), email -> changed.add(email.id()));
                return changed;
            });
        });
        if (changed.stream().distinct().count() != count || changed.size() != count) {
            throw new IOException(changed.size() + " changes are listed of " + count + " messages");
        }
        String size = Figure.number(count);
        return List.of(
                figure("\\Seen on " + size + " messages, " + when, "ms", whole.median(), 1_500),
                figure("of it the longest step, for which a delivery waits", "ms", steps.at(1), 50),
                figure("what changed since, each of " + size + " once", "ms", changes, 1_000));
    }

    private static Command job(RocksStore store) {
        MailReads.OpenJob job = store.read(MailReads::jobs).getFirst();
        return new Command.Continue(job.account(), job.id());
    }

    private List<Applied> apply(RocksStore store, List<Command> commands) {
        Instant now = Instant.ofEpochMilli(1_700_000_000_000L + store.appliedIndex());
        List<Operation> operations = commands.stream()
                .map(command -> new Operation(random.operationId(), now, command))
                .toList();
        AppliedEntry at = new AppliedEntry(1, store.appliedIndex() + 1);
        return ResultCodec.decode(store.apply(at, CommandCodec.encode(new Entry(now, operations))));
    }

    /** Median milliseconds of something that is done some times. */
    private static double time(Reading reading) throws IOException {
        Times times = new Times();
        for (int repeat = 0; repeat < REPEATS; repeat++) {
            times.take(() -> {
                if (reading.read() == null) {
                    throw new IOException("nothing was read");
                }
            });
        }
        return times.median();
    }

    /** Reads something. */
    private interface Reading {
        Object read();
    }
}
