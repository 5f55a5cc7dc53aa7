package dev.agora.core.mail.importing;

import dev.agora.core.mail.Bodies;
import dev.agora.core.mail.DeliveryFingerprint;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.log.UnusedReplica;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.blob.BlobFiles;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.MailboxTree;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports accounts, mailboxes, messages with flags and dates, and blocked addresses from an unused data directory into the cluster. Of the
 * cluster's own history only what came after the two parted is taken, so that deleted mail stays deleted. A message that its account has is passed over,
 * and each carries a fingerprint, so an import that was interrupted is run again from the start and stores nothing twice.
 * What the cluster has already stays as it is. Blocks;
 * confined to its thread.
 */
public final class DirectoryImport {
    private static final Logger log = LoggerFactory.getLogger(DirectoryImport.class);
    private static final int PORTION = 500;

    /** Each message is compared with those that have its bytes, so their number is bounded. Beyond it only the fingerprint tells a repeat. */
    private static final int MOST_COMPARED = 100;

    private final MessageImport.Target cluster;
    private final MailboxMaker mailboxes;
    private final ImportCounts counts;
    private final LongAdder accounts = new LongAdder();
    private boolean isWhole;
    private boolean isAsked;
    private boolean takesAnyAge;
    private boolean isBackup;
    private Deferral deferral = _ -> {};

    /** Imports into a cluster; {@code progress} hears of each message. */
    public DirectoryImport(MessageImport.Target into, Progress progress) {
        this.cluster = into;
        this.mailboxes = new MailboxMaker(into.store(), into.writer());
        this.counts = new ImportCounts(progress);
    }

    /** Gives accounts that are here already their aliases, quotas, settings and empty mailboxes too: for a cluster that gets everything from one place. */
    public DirectoryImport whole() {
        isWhole = true;
        return this;
    }

    /** Brings back accounts that an earlier import made and that were deleted since, with their mail. An MTA's retry of that mail is then not known. */
    public DirectoryImport again() {
        isAsked = true;
        return this;
    }

    /** For a backup, which the node has written itself and deletes afterwards: files of large messages are linked, and lost passwords and rights count as left out. */
    public DirectoryImport ofBackup() {
        isBackup = true;
        return this;
    }

    /** Also takes a directory so old that the cluster cannot tell what is new in it. Deleted accounts and mail then come back. */
    public DirectoryImport ofAnyAge() {
        takesAnyAge = true;
        return this;
    }

    /** Turns on and off that the cluster defers mail for unknown addresses. */
    public interface Deferral {
        /** Blocks until that is committed. */
        void set(boolean isOn) throws IOException;
    }

    /** Has unknown addresses deferred until all accounts are made, by this run or a later one. */
    public DirectoryImport deferring(Deferral by) {
        deferral = by;
        return this;
    }

    /**
     * Imports a directory; returns what it came to in one sentence.
     *
     * @param own what this node has applied, when the directory is of the same cluster; else empty, and everything is taken
     * @throws IOException when the directory cannot be read, or the cluster takes no changes now: run it again
     */
    public String run(UnusedReplica source, Optional<History> own) throws IOException {
        try (RocksStore store =
                RocksStore.open(source.folder().resolve(DataDirectory.STORE), (account, types, position) -> {})) {
            applyLog(source, store, own);
            long common =
                    own.map(history -> history.beforeChangesOf(store.history())).orElse(0L);
            if (!takesAnyAge
                    && own.filter(history -> history.hasForgotten(store.history()))
                            .isPresent()) {
                if (isAsked) {
                    counts.leftOut(
                            "the whole backup",
                            "the cluster has had too many leaders since; restore it to a new node alone, and fetch the mail by 'agora export'");
                } else {
                    counts.leftOut("the whole directory", "the cluster has had too many leaders since");
                }
                return "nothing was taken, for the cluster has had too many leaders since to tell what is new in it;"
                        + " 'agora import' of a data directory takes all that the cluster lacks, also what was deleted";
            }
            log.info(
                    "import of {}: entries {} to {}",
                    source.folder(),
                    common + 1,
                    store.history().lastIndex());
            if (own.isEmpty()) {
                new RememberedIds(cluster, store).skip();
            }

            if (common < store.history().lastIndex()) {
                importFrom(source, store, own, common);
            }
        }
        return accounts + " accounts made, " + counts;
    }

    /** Compares UIDs as clients saw them last. The store says that best; a folder without one has only its log. */
    private void applyLog(UnusedReplica source, RocksStore store, Optional<History> own) throws IOException {
        if (own.isPresent() && source.isAsShown()) {
            new RememberedIds(cluster, store).renewClashing(own.get());
        }
        if (!source.applyLog(store)) {
            counts.leftOut(
                    "the log behind entry " + store.history().lastIndex(), "it is damaged, or of another history");
        }
        if (own.isPresent() && source.isOnlyALog()) {
            new RememberedIds(cluster, store).renewClashing(own.get());
        }
    }

    /** How many things were left out so far. */
    public long leftOut() {
        return counts.lacking();
    }

    private void importFrom(UnusedReplica source, RocksStore store, Optional<History> own, long common)
            throws IOException {
        Position since = store.read(reads -> reads.parting(store.history(), common));
        Position sinceHere = own.map(history -> cluster.store().read(reads -> reads.parting(history, common)))
                .orElse(Position.NONE);
        Optional<LostAccess> lost = own.map(_ -> new LostAccess(cluster, store, counts, isBackup));
        lost.ifPresent(access -> access.findDeleted(sinceHere)); // Before accounts are made that might seem older.
        // All accounts come before any mail, which may take hours: meanwhile their new mail would bounce.
        deferral.set(true);
        Collection<Taken> taken = importAccounts(source, store, since, sinceHere);
        deferral.set(false);
        lost.ifPresent(access -> taken.forEach(ids -> access.compare(ids.there, ids.here)));
        if (own.isEmpty() && isBackup && !isWhole) { // The other site has gone on since an earlier run.
            LostAccess later = new LostAccess(cluster, store, counts, true);
            taken.stream().filter(Taken::wasCopiedBefore).forEach(ids -> later.compareMerged(ids.there, ids.here));
        }
        if (isWhole) { // Before the mail too: whoever reviews the rights meanwhile must see them all.
            for (StoredAccount account : new SourceAccounts(store)) {
                new AccountDetails(cluster, store, account, counts)
                        .grant(
                                ImportMark.of(cluster, source.cluster(), account)
                                        .rights(),
                                other -> restored(source, other));
            }
        }
        boolean mayReplace = own.isEmpty() && cluster.store().read(MailReads::hasDeletedAccounts);
        try (Appends appends = new Appends(cluster, counts, Ticker.system())) {
            for (Taken ids : taken) {
                StoredAccount account = new SourceAccounts(store).get(ids.there);
                Instant until =
                        ImportMark.of(cluster, source.cluster(), account).beginMail(ids.here, mayReplace);
                try {
                    importMail(new Origin(source, store, appends, until), account, ids.here, since);
                } catch (IOException failed) {
                    if (cluster.store().read(reads -> reads.account(ids.here)).isPresent()) {
                        throw failed;
                    }
                    counts.leftOut("the mail of " + account.address(), "the account was deleted meanwhile");
                }
            }
            appends.finish();
        }
        new BlockImport(cluster, counts).run(store, own.isPresent());
    }

    /** The ids of an account in the source and in the cluster. */
    private record Taken(AccountId there, AccountId here, boolean wasCopiedBefore) {}

    /** Returns the accounts that were taken, in the order of their addresses. */
    private Collection<Taken> importAccounts(UnusedReplica source, Store store, Position since, Position sinceHere)
            throws IOException {
        Map<String, Taken> taken = new ConcurrentSkipListMap<>();
        AddressOwners owners = new AddressOwners(cluster.store(), counts);
        try (SideBySide steps = new SideBySide()) {
            for (StoredAccount account : new SourceAccounts(store)) {
                counts.done(0, 0); // Throws when the operator has ended the command.
                ImportMark mark = ImportMark.of(cluster, source.cluster(), account);
                if (!isAsked && owners.wasDeleted(account, mark)) {
                    log.info("account {} is passed over: it was deleted since an earlier import", account.address());
                } else if (owners.belongsHere(account, AddressOwners.isOlder(account, store, since), sinceHere)
                        && !owners.isOfAnotherUser(account, here -> ImportMark.origin(cluster, source.cluster(), here))
                        && !owners.divertsMail(account.address(), store)
                        && (!isWhole || owners.mayRestore(account, mark))) {
                    boolean wasCopied = restored(source, account).isPresent();
                    steps.add(() -> taken.put(
                            account.address(),
                            new Taken(account.id(), importAccount(source.cluster(), store, account, mark), wasCopied)));
                }
            }
        }
        return List.copyOf(taken.values());
    }

    /** The account of this cluster that got the details of one of the source, while it exists. */
    private Optional<AccountId> restored(UnusedReplica source, StoredAccount account) {
        return ImportMark.of(cluster, source.cluster(), account)
                .finished()
                .filter(id -> cluster.store().read(reads -> reads.account(id)).isPresent());
    }

    /** The store that messages are read from, the queue that appends them, and the time of {@link ImportMark#beginMail}. */
    private record Origin(UnusedReplica replica, RocksStore store, Appends appends, Instant staleUntil) {}

    private AccountId importAccount(ClusterId source, Store store, StoredAccount account, ImportMark mark)
            throws IOException {
        create(source, account, mark);
        StoredAccount here = cluster.store()
                .read(reads -> reads.account(account.address()))
                .orElseThrow(() ->
                        new IOException("account " + account.address() + " is not here yet: run the import again"));
        AccountId id = here.id();
        Map<MailboxId, String> names = names(store, account, id, counts);
        AccountDetails details = new AccountDetails(cluster, store, account, counts);
        // A second copy would undo what was changed since the first, such as the removal of an app password.
        boolean hasDetails = mark.finished().equals(Optional.of(id));
        boolean isAlias = !here.address().equals(account.address());
        if (!hasDetails
                && !isAlias
                && (isWhole || (mark.isUnfinished() && AddressOwners.isSame(here, account, mark)))) {
            details.copy(id, names);
            mark.finish(id);
        } else if (!hasDetails) {
            details.tellOfLackingAliases();
            if (account.isDisabled() && !here.isDisabled()) { // An old copy must not undo a later 'account enable'.
                log.warn(
                        "{} is disabled in the imported data, but not here: see 'agora account disable'",
                        account.address());
            }
        }
        return id;
    }

    private Map<MailboxId, String> names(Store store, StoredAccount account, AccountId id, Progress told) {
        return ImportedNames.of(
                account.address(),
                store.read(reads -> reads.mailboxes(account.id())),
                name -> cluster.store().read(reads -> reads.mailbox(id, name)).isPresent(),
                told);
    }

    private void importMail(Origin origin, StoredAccount account, AccountId id, Position since) throws IOException {
        Store store = origin.store;
        Map<MailboxId, String> names = names(store, account, id, Progress.NONE);
        MailboxTree tree = new MailboxTree(store.read(reads -> reads.mailboxes(account.id())));
        Map<MailboxId, MailboxId> targets = new HashMap<>();
        EmailId next = new EmailId(1);
        while (true) {
            EmailId first = next;
            List<StoredEmail> portion =
                    store.read(reads -> reads.messages(account.id()).from(first, PORTION));
            if (portion.isEmpty()) {
                return;
            }
            if (cluster.store().read(reads -> reads.account(id)).isEmpty()) {
                throw new IOException("account " + account.address() + " is gone");
            }
            for (StoredEmail email : portion) {
                Set<MailboxId> into = new LinkedHashSet<>();
                for (StoredMailbox mailbox :
                        since.isAfter(email.changes().arrived()) ? List.<StoredMailbox>of() : places(email, tree)) {
                    into.add(target(id, Objects.requireNonNull(names.get(mailbox.id())), mailbox, targets));
                }
                if (!into.isEmpty()) {
                    origin.appends.add(
                            new Appends.Place(id, List.copyOf(into)), new Stored(origin, account, email, id));
                }
            }
            next = new EmailId(portion.getLast().id().value() + 1);
        }
    }

    /** The mailboxes that hold a message without {@code \Deleted}; all when each has it marked. One that was being deleted holds nothing. */
    private static List<StoredMailbox> places(StoredEmail email, MailboxTree tree) {
        return email.mailboxes().keySet().stream()
                .filter(mailbox ->
                        !email.isVisible() || !email.in(mailbox).orElseThrow().isDeleted())
                .flatMap(mailbox -> tree.find(mailbox).stream())
                .toList();
    }

    private MailboxId target(AccountId account, String name, StoredMailbox source, Map<MailboxId, MailboxId> known)
            throws IOException {
        MailboxId found = known.get(source.id());
        if (found == null) {
            try {
                found = source.isSubscribed() ? mailboxes.shown(account, name) : mailboxes.mailbox(account, name);
            } catch (MailboxMaker.TooManyException full) {
                counts.leftOut(
                        "mailbox '" + name + "' of account " + account, full.getMessage() + "; its mail goes to INBOX");
                found = mailboxes.mailbox(account, MailboxName.INBOX);
            }
            known.put(source.id(), found);
        }
        return found;
    }

    /** Creates an account unless the cluster has it. */
    private void create(ClusterId source, StoredAccount account, ImportMark mark) throws IOException {
        if (cluster.store().read(reads -> reads.account(account.address())).isEmpty()) {
            mark.begin();
        }
        OperationResult made =
                Appends.write(cluster.writer(), new Command.CreateAccount(account.address(), account.passwordHash()));
        if (made instanceof OperationResult.AccountChanged changed) {
            accounts.increment();
            mark.creation().finish(changed.account());
            ImportMark.origin(cluster, source, changed.account()).finish(account.id());
            if (!isWhole) {
                log.info("account {} is made, with the passwords that it has in the imported data", account.address());
            }
        }
    }

    /** A message of the directory, read when its turn comes. */
    private final class Stored implements Appends.Message {
        private final Origin origin;
        private final StoredAccount account;
        private final StoredEmail email;
        private final AccountId into;

        Stored(Origin origin, StoredAccount account, StoredEmail email, AccountId into) {
            this.origin = origin;
            this.account = account;
            this.email = email;
            this.into = into;
        }

        @Override
        public long octets() {
            return Math.min(email.content().octets(), Body.MOST_INLINE_BYTES);
        }

        @Override
        public Optional<Command.Append.Arrival> arrival() throws IOException {
            try {
                return read();
            } catch (StoreException failed) {
                if (!failed.isDamaged() || origin.store.damage().isEmpty()) {
                    throw failed;
                }
                counts.leftOut(source(), "its rows are damaged");
                return Optional.empty();
            }
        }

        private Optional<Command.Append.Arrival> read() throws IOException {
            if (isPresent()) {
                counts.done(0, 1);
                return Optional.empty();
            }
            Optional<NewMessage> message = message(origin, email.content().blob());
            if (message.isEmpty()) {
                counts.leftOut(source(), "its bytes are lost or damaged");
                return Optional.empty();
            }
            Collection<String> flags =
                    email.isVisible() ? email.keywords() : Flags.with(email.keywords(), Flags.DELETED);
            return Optional.of(new Command.Append.Arrival(
                    message.get(),
                    List.copyOf(flags),
                    email.content().received(),
                    email.content().header(),
                    unlessStale(ImportedFingerprint.of(origin.replica.cluster(), origin.store, account, email))));
        }

        /** Whether the account has this message as often as the directory has it, in whichever mailboxes. With fewer, nobody knows which copy is missing. */
        private boolean isPresent() {
            List<StoredEmail> here = sameBytes(cluster.store(), into);
            if (here.isEmpty()) {
                return false;
            }
            List<StoredEmail> there = sameBytes(origin.store, account.id());
            return there.size() < MOST_COMPARED
                    && here.stream().filter(this::isCopy).count()
                            >= there.stream().filter(this::isCopy).count();
        }

        private List<StoredEmail> sameBytes(Store store, AccountId owner) {
            List<StoredEmail> all = new ArrayList<>();
            var _ = store.read(reads -> reads.messages(owner)
                    .firstOf(email.content().blob(), other -> all.add(other) && all.size() == MOST_COMPARED));
            return all;
        }

        /** A copy that waits to be expunged must not stand in for one that is to stay. */
        private boolean isCopy(StoredEmail other) {
            return (email.isVisible() ? other.isVisible() : !other.mailboxes().isEmpty())
                    && other.content().received().equals(email.content().received())
                    && Arrays.equals(other.content().header(), email.content().header());
        }

        /** Replaces a fingerprint that may be remembered for a deleted account. Ids of accounts are not given twice. */
        private byte[] unlessStale(byte[] usual) {
            byte[] own = DeliveryFingerprint.of(
                    List.of("again", into.toString(), email.id().toString()),
                    email.content().blob());
            boolean isStale = cluster.store()
                    .read(reads -> reads.remembered(usual)
                            .map(at -> !at.isAfter(origin.staleUntil))
                            .orElseGet(() -> reads.isRemembered(own)));
            return isAsked && isStale ? own : usual;
        }

        @Override
        public String source() {
            return "message " + email.content().blob() + " of " + account.address() + ", received "
                    + email.content().received();
        }

        @Override
        public void close() {}
    }

    private Optional<NewMessage> message(Origin origin, BlobId blob) throws IOException {
        Optional<byte[]> inline = origin.store.read(reads -> reads.blob(blob));
        if (inline.isPresent()) {
            return Optional.of(Bodies.take(blob, inline.get()));
        }
        Optional<NewMessage> own = cluster.bodies()
                .takeFile(origin.replica.folder().resolve(BlobFiles.relativePath(blob)), blob, isBackup);
        if (own.isPresent()) {
            return own;
        }
        // The majority that had the file need not be the one that had the entry.
        Optional<LargeBlob> lacking = origin.store.read(reads -> reads.largeBlob(blob));
        return lacking.isPresent() ? cluster.bodies().takeFromCluster(lacking.get()) : Optional.empty();
    }
}
