package dev.agora.core.mail;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.mail.importing.MessageImport;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Sha256;
import dev.agora.core.notify.Feed;
import dev.agora.core.notify.PositionNotifier;
import dev.agora.core.raft.directory.DataLoss;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.search.MailSearch;
import dev.agora.core.security.PasswordLogins;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.store.ChangeListener;
import dev.agora.core.store.CountingStore;
import dev.agora.core.store.NoOtherNodes;
import dev.agora.core.store.SingleNodeLog;
import dev.agora.core.store.blob.AgingFiles;
import dev.agora.core.store.blob.BlobSettings;
import dev.agora.core.store.blob.Blobs;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.CommandCodec;
import dev.agora.core.store.command.Entry;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.Operation;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.write.JobKeeper;
import dev.agora.core.store.write.OperationWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Mail, deliveries and accounts of one node, over a store on disk and a log that applies at once. */
public final class SingleNodeMail implements AutoCloseable {
    /** By password. A hash takes longer than most tests. */
    private static final Map<String, String> HASHES = new ConcurrentHashMap<>();

    /** The replica. */
    public final RocksStore store;

    /** The replica as {@link #mail}, {@link #bodies}, {@link #objects}, {@link #delivery} and {@link #accounts} read it. */
    public final CountingStore counted;

    /** Its log. */
    public final SingleNodeLog log;

    /** Writes commands. */
    public final OperationWriter writer;

    /** Tells of what was applied. */
    public final PositionNotifier notifier;

    /** Message bytes. */
    public final Bodies bodies;

    /** The files of large messages. */
    public final AgingFiles blobFiles;

    /** What clients do. */
    public final ReplicatedMail mail;

    /** The same mail as objects. */
    public final MailObjects objects;

    /** What an MTA does. */
    public final ReplicatedDelivery delivery;

    /** Finds mail by its text. */
    public final MailSearch search;

    /** Who may log in. */
    public final ReplicatedAccounts accounts;

    public final PasswordLogins logins;

    /** The accounts that lost a credential, as the log told of them. */
    public final List<AccountId> revoked = new CopyOnWriteArrayList<>();

    /** Why the disks have no room, when they have none. */
    public volatile Optional<String> noSpace = Optional.empty();

    public final DataLoss loss = new DataLoss();

    public final Blobs blobs;
    private final JobKeeper jobs;

    /** Opens what is in a folder, or begins anew. */
    public SingleNodeMail(Path folder) {
        this(folder, Duration.ofSeconds(5));
    }

    /** The same, with a limit for each write. */
    public SingleNodeMail(Path folder, Duration limit) {
        NodeId self = new NodeId(1);
        AtomicReference<@Nullable PositionNotifier> told = new AtomicReference<>();
        store = RocksStore.open(folder.resolve("store"), new ChangeListener() {
            @Override
            public void changed(AccountId account, Set<ChangeType> types, Position position) {
                PositionNotifier present = told.get();
                if (present != null) {
                    present.advance(account, types, position, Feed.LOG);
                }
            }

            @Override
            public void revoked(AccountId account) {
                revoked.add(account);
            }
        });
        notifier = new PositionNotifier(store, task -> Thread.ofVirtual().start(task));
        told.set(notifier);
        counted = new CountingStore(store);
        log = new SingleNodeLog(store);
        writer = new OperationWriter(
                log, new NoOtherNodes(), self, store, new OperationWriter.Times(limit, limit), Sources.system());
        blobFiles = new AgingFiles(folder.resolve("blobs"));
        blobs = new Blobs(
                blobFiles.files,
                new Blobs.Replica(self, store, store, log, new NoOtherNodes(), writer, Optional.empty()),
                BlobSettings.standard(limit, limit),
                Sources.system(),
                () -> true);
        store.onBlobs(blobs);
        blobs.start();
        bodies = new Bodies(counted, blobs);
        mail = new ReplicatedMail(counted, writer, bodies, () -> noSpace);
        objects = new MailObjects(counted, writer, bodies, () -> noSpace);
        delivery = new ReplicatedDelivery(counted, writer, bodies, () -> noSpace, loss::isImportDue);
        Bodies uncounted = new Bodies(store, blobs);
        search = new MailSearch(folder.resolve("index"), store, uncounted::readIntact);
        logins = new PasswordLogins(
                counted, writer, RandomSource.secure(), PasswordLogins.Policy.STANDARD, loss::isImportDue);
        accounts = new ReplicatedAccounts(counted, writer, logins);
        jobs = new JobKeeper(log, store, writer);
    }

    /** Adds an account that can log in; its address is in lower case. */
    public void addAccount(String address, String password) {
        String known = HASHES.get(password);
        if (known == null) {
            accounts.add(address, password);
        } else {
            write(new Command.CreateAccount(address, known));
        }
        StoredAccount account = store.read(reads -> reads.account(address)).orElseThrow();
        HASHES.put(password, account.passwordHash());
    }

    /** Switches the log to the latest format, as a cluster does once all its nodes can. */
    public void useLatestFormat() {
        write(new Command.FormatVersion(LogFormats.CURRENT.highest()));
    }

    /** Writes a command that must be committed, and returns what came of it. */
    public OperationResult write(Command command) {
        CommitOutcome<Applied> outcome = writer.write(command);
        assertThat(outcome).isInstanceOf(CommitOutcome.Committed.class);
        return ((CommitOutcome.Committed<Applied>) outcome).result().result();
    }

    /** Applies the commands that {@code commands} makes of 0 up to {@code count}, as one entry. */
    public void writeMany(int count, IntFunction<Command> commands) {
        RandomSource random = RandomSource.secure();
        Instant now = WallClock.system().instant();
        List<Operation> operations = IntStream.range(0, count)
                .mapToObj(number -> new Operation(
                        new OperationId(
                                ByteBuffer.wrap(random.bytes(Long.BYTES)).getLong(), number),
                        now,
                        commands.apply(number)))
                .toList();
        assertThat(log.submit(CommandCodec.encode(new Entry(now, operations)))).isCompleted();
    }

    /** A message on its way in. */
    public Spool spool(byte[] bytes) {
        Spool spool = mail.spool();
        spool.write(ByteBuffer.wrap(bytes), bytes.length);
        return spool;
    }

    /** Delivers a message with this body from bob@example.net, as an MTA does. */
    public void deliver(String address, String body) {
        deliverWhole(address, "Received: from mta\r\n\r\n" + body);
    }

    /** The same for a message with a header of the caller's. */
    public void deliverWhole(String address, String message) {
        var recipient = ((DeliveryService.Resolution.Found) delivery.resolve(address)).recipient();
        try (Spool spool = spool(message.getBytes(StandardCharsets.UTF_8))) {
            assertThat(delivery.deliver("bob@example.net", List.of(recipient), spool))
                    .hasSize(1);
        }
    }

    /** Puts the messages that {@code texts} makes of 0 up to {@code count} into the inbox, as one entry. */
    public void fill(AccountId account, int count, IntFunction<String> texts) {
        var target = new Command.Deliver.Target(account, "", Optional.empty(), new byte[0], new byte[0]);
        writeMany(count, number -> {
            byte[] bytes = texts.apply(number).getBytes(StandardCharsets.UTF_8);
            return new Command.Deliver(Bodies.take(BlobId.of(Sha256.begin().digest(bytes)), bytes), List.of(target));
        });
    }

    /** What imports store into. */
    public MessageImport.Target importTarget() {
        return new MessageImport.Target(store, writer, bodies, () -> noSpace);
    }

    /** The inbox of an account. */
    public MailboxInfo inbox(AccountId account) {
        return mail.mailbox(account, "INBOX").orElseThrow();
    }

    @Override
    public void close() {
        search.close();
        jobs.close();
        blobs.close();
        writer.close();
        store.close();
    }
}
