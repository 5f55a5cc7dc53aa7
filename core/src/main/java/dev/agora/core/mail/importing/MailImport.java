package dev.agora.core.mail.importing;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.NewMessage;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.MailboxTree;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import java.io.IOException;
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
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Imports the messages of an account from another store, with flags and dates. Those that the account has are passed over. Blocks; confined to its thread. */
final class MailImport {
    private static final int PORTION = 500;

    /** Each message is compared with those that have its bytes, so their number is bounded. Beyond it only the fingerprint tells a repeat. */
    private static final int MOST_COMPARED = 100;

    private final MessageImport.Target cluster;
    private final ImportSource source;
    private final Appends appends;
    private final MailboxMaker mailboxes;
    private final ImportCounts counts;

    /** The caller finishes {@code appends}. */
    MailImport(MessageImport.Target cluster, ImportSource source, Appends appends, ImportCounts counts) {
        this.cluster = cluster;
        this.source = source;
        this.appends = appends;
        this.mailboxes = new MailboxMaker(cluster.store(), cluster.writer());
        this.counts = counts;
    }

    /**
     * Imports the messages that came to {@code account} from the position {@code since} on.
     *
     * @param place the name that a mailbox of the source has in the cluster
     * @param fingerprint that of a message, by which the log knows a repeat and an import. Called on any thread
     */
    void run(
            StoredAccount account,
            AccountId into,
            Position since,
            UnaryOperator<String> place,
            Function<StoredEmail, byte[]> fingerprint)
            throws IOException {
        Map<MailboxId, String> names = source.names(account, cluster.store(), into, Progress.NONE);
        MailboxTree tree = new MailboxTree(source.store().read(reads -> reads.mailboxes(account.id())));
        Map<MailboxId, MailboxId> targets = new HashMap<>();
        try {
            for (List<StoredEmail> portion : portions(source.store(), account.id())) {
                if (isGone(into)) {
                    throw new IOException("account " + account.address() + " is gone");
                }
                for (StoredEmail email : portion) {
                    List<StoredMailbox> places =
                            since.isAfter(email.changes().arrived()) ? List.of() : places(email, tree);
                    Stored message = new Stored(account, email, into, fingerprint);
                    boolean mayMakeMailbox = places.stream().anyMatch(mailbox -> !targets.containsKey(mailbox.id()));
                    if (mayMakeMailbox && message.isPresent()) {
                        counts.done(0, 1);
                        continue;
                    }
                    Set<MailboxId> found = new LinkedHashSet<>();
                    for (StoredMailbox mailbox : places) {
                        found.add(target(
                                into, place.apply(Objects.requireNonNull(names.get(mailbox.id()))), mailbox, targets));
                    }
                    if (!found.isEmpty()) {
                        appends.add(new Appends.Place(into, List.copyOf(found)), message);
                    }
                }
            }
        } catch (IOException failed) {
            if (!isGone(into)) {
                throw failed;
            }
            counts.leftOut("the mail of " + account.address(), "the account was deleted meanwhile");
        }
    }

    /** The messages of an account in ascending order of id; each portion is read when its turn comes. */
    static Iterable<List<StoredEmail>> portions(Store store, AccountId account) {
        LongFunction<List<StoredEmail>> behind =
                id -> store.read(reads -> reads.messages(account).from(new EmailId(id + 1), PORTION));
        return () -> Stream.iterate(
                        behind.apply(0),
                        portion -> !portion.isEmpty(),
                        portion -> behind.apply(portion.getLast().id().value()))
                .iterator();
    }

    private boolean isGone(AccountId account) {
        return cluster.store().read(reads -> reads.account(account)).isEmpty();
    }

    /** The mailboxes that hold a message without {@code \Deleted}; all when each has it marked. One that was being deleted holds nothing. */
    private static List<StoredMailbox> places(StoredEmail email, MailboxTree tree) {
        return email.mailboxes().keySet().stream()
                .filter(mailbox ->
                        !email.isVisible() || !email.in(mailbox).orElseThrow().isDeleted())
                .flatMap(mailbox -> tree.find(mailbox).stream())
                .toList();
    }

    private MailboxId target(AccountId account, String name, StoredMailbox had, Map<MailboxId, MailboxId> known)
            throws IOException {
        MailboxId found = known.get(had.id());
        if (found == null) {
            try {
                found = had.isSubscribed() ? mailboxes.shown(account, name) : mailboxes.mailbox(account, name);
            } catch (MailboxMaker.TooManyException full) {
                counts.leftOut(
                        "mailbox '" + name + "' of account " + account, full.getMessage() + "; its mail goes to INBOX");
                found = mailboxes.mailbox(account, MailboxName.INBOX);
            }
            known.put(had.id(), found);
        }
        return found;
    }

    /** A message of the source, read when its turn comes. */
    private final class Stored implements Appends.Message {
        private final StoredAccount account;
        private final StoredEmail email;
        private final AccountId into;
        private final Function<StoredEmail, byte[]> fingerprint;

        Stored(StoredAccount account, StoredEmail email, AccountId into, Function<StoredEmail, byte[]> fingerprint) {
            this.account = account;
            this.email = email;
            this.into = into;
            this.fingerprint = fingerprint;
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
                requireDamageOfSource(failed);
                counts.leftOut(source(), "its rows are damaged");
                return Optional.empty();
            }
        }

        private Optional<Command.Append.Arrival> read() throws IOException {
            if (isPresent()) {
                counts.done(0, 1);
                return Optional.empty();
            }
            Optional<NewMessage> message = source.message(email.content().blob(), cluster.bodies());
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
                    fingerprint.apply(email)));
        }

        /** Whether the account has this message under its id, or as often as the source has it, in whichever mailboxes. With fewer copies, nobody knows which one is missing. */
        private boolean isPresent() {
            List<StoredEmail> here = sameBytes(cluster.store(), into);
            if (here.isEmpty()) {
                return false;
            }
            // Two histories that have parted give out the same ids, but not the same positions.
            if (cluster.store().read(reads -> reads.messages(into).emails(List.of(email.id()))).stream()
                    .anyMatch(same ->
                            same.changes().arrived().equals(email.changes().arrived()) && stays(same))) {
                return true;
            }
            try {
                List<StoredEmail> there = sameBytes(source.store(), account.id());
                return there.size() < MOST_COMPARED
                        && here.stream().filter(this::stays).count()
                                >= there.stream().filter(this::isCopy).count();
            } catch (StoreException failed) {
                requireDamageOfSource(failed);
                return false; // The rows of another copy are damaged; its fingerprint may still tell a repeat.
            }
        }

        private void requireDamageOfSource(StoreException failed) {
            if (!failed.isDamaged() || source.store().damage().isEmpty()) {
                throw failed;
            }
        }

        /** Whether a message of the cluster is a copy, in a mailbox that is not being deleted. */
        private boolean stays(StoredEmail other) {
            return isCopy(other)
                    && cluster.store()
                            .read(reads -> other.mailboxes().keySet().stream()
                                    .anyMatch(id -> reads.mailbox(into, id).isPresent()));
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
                    && other.content().blob().equals(email.content().blob())
                    && other.content().received().equals(email.content().received())
                    && Arrays.equals(other.content().header(), email.content().header());
        }

        @Override
        public String source() {
            return "message " + email.content().blob() + " of " + account.address() + ", received "
                    + email.content().received();
        }

        @Override
        public void close() {}
    }
}
