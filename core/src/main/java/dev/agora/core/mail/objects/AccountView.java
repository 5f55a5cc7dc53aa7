package dev.agora.core.mail.objects;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.mail.index.MailboxIndexes;
import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.TimeRange;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.runtime.Portions;
import dev.agora.core.store.LostPositions;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredMailbox;
import dev.agora.core.store.row.StoredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** An account's objects as of one moment; valid only within {@link MailObjects#read}. Messages that have {@code \Deleted} everywhere are not there. */
public final class AccountView {
    private static final int PORTION = 500;
    /** A sub-address must not end the address, nor the line, in which it stands (RFC 5322 §3.2.3). */
    private static final Pattern PLAIN_ADDRESS = Pattern.compile("[^\\p{Cntrl} ()<>\\[\\]:;@\\\\,\"]+@[^@]+");

    /** Types whose first object is always there: as clients know it, or as it is without their doing. */
    private static final Set<ChangeType> DEFAULTS = Set.of(ChangeType.IDENTITY, ChangeType.VACATION_RESPONSE);

    private final MailReads reads;
    private final MessageReads messages;
    private final StoredAccount account;

    AccountView(MailReads reads, StoredAccount account) {
        this.reads = reads;
        this.messages = reads.messages(account.id());
        this.account = account;
    }

    /** Its address. */
    public String address() {
        return account.address();
    }

    /** Whether its logins are banned. */
    public boolean isDisabled() {
        return account.isDisabled();
    }

    /** All addresses by which it gets mail, its own first. */
    public List<String> addresses() {
        List<String> all = new ArrayList<>(List.of(account.address()));
        all.addAll(account.aliases());
        return all;
    }

    /** Whether mail may be sent from an address: one of its own, with or without a sub-address. */
    public boolean owns(String address) {
        return addresses().contains(LinearText.lower(address))
                || (addresses().contains(plain(address))
                        && PLAIN_ADDRESS.matcher(address).matches());
    }

    /** An address in lower case, without its sub-address: what follows a plus (RFC 5233 §1). */
    public static String plain(String address) {
        int at = address.lastIndexOf('@');
        int plus = address.indexOf('+');
        String whole = plus > 0 && plus < at ? address.substring(0, plus) + address.substring(at) : address;
        return LinearText.lower(whole);
    }

    /** Octets of its messages. */
    public long octets() {
        return account.storage().octets();
    }

    /** Most octets of its messages; 0 for no bound. */
    public long quota() {
        return account.storage().quota();
    }

    /** Position of the last change of a type. */
    public Position state(ChangeType type) {
        return account.positions().states().getOrDefault(type, Position.NONE);
    }

    /** Position of the last change of any type. */
    public Position position() {
        return account.position();
    }

    /** All mailboxes in ascending order of id. */
    public List<MailboxObject> mailboxes() {
        return reads.mailboxes(account.id()).stream().map(AccountView::mailbox).toList();
    }

    /** The mailboxes with these ids, in their order; those that are not there are left out. */
    public List<MailboxObject> mailboxes(List<MailboxId> ids) {
        return reads.mailboxes(account.id(), ids).stream()
                .map(AccountView::mailbox)
                .toList();
    }

    /** One mailbox. */
    public Optional<MailboxObject> mailbox(MailboxId id) {
        return reads.mailbox(account.id(), id).map(AccountView::mailbox);
    }

    /** The mailbox with that name below another one, or at the top. */
    public Optional<MailboxId> child(Optional<MailboxId> parent, String level) {
        return reads.child(account.id(), parent, parent.isEmpty() ? MailboxName.canonical(level) : level);
    }

    /** A mailbox and those above it, the highest last; empty when there is no such mailbox. */
    public List<MailboxId> path(MailboxId id) {
        return Stream.iterate(
                        mailbox(id),
                        Optional::isPresent,
                        lower -> lower.flatMap(MailboxObject::parent).flatMap(this::mailbox))
                .flatMap(Optional::stream)
                .map(MailboxObject::id)
                .toList();
    }

    private static MailboxObject mailbox(StoredMailbox mailbox) {
        StoredMailbox.Totals totals = mailbox.totals();
        return new MailboxObject(
                mailbox.id(),
                mailbox.parent(),
                mailbox.name(),
                mailbox.isInbox() ? "inbox" : mailbox.role(),
                mailbox.sortOrder(),
                mailbox.isSubscribed(),
                new MailboxObject.Counts(
                        totals.messages() - totals.deleted(),
                        totals.unread(),
                        totals.threads(),
                        totals.unreadThreads()),
                mailbox.changes().own());
    }

    /** Messages by their ids, in that order; those that are not there are left out. */
    public List<EmailObject> emails(List<EmailId> ids) {
        return messages.emails(ids).stream()
                .filter(StoredEmail::isVisible)
                .map(AccountView::email)
                .toList();
    }

    /** Visits messages of a mailbox, in ascending order of UID. */
    public void emails(MailboxId mailbox, UidSet uids, BiConsumer<Uid, EmailObject> visitor) {
        messages.emailsInTurns(mailbox, uids, (uid, stored) -> {
            visitor.accept(uid, email(stored));
            return true;
        });
    }

    /** The name under which the node keeps the indexes of a mailbox that exists. */
    public MailboxIndexes.Mailbox indexName(MailboxId mailbox) {
        long validity =
                reads.mailbox(account.id(), mailbox).orElseThrow().uids().validity();
        return new MailboxIndexes.Mailbox(reads.epoch(), account.id(), mailbox, validity);
    }

    /** How messages have changed since a position; those that are not there are left out. */
    public List<EmailUpdate> updates(List<EmailId> ids, Position since) {
        return messages.emails(ids).stream().map(email -> update(email, since)).toList();
    }

    private static EmailUpdate update(StoredEmail email, Position since) {
        Set<MailboxId> stayedIn = email.shownIn();
        stayedIn.removeIf(mailbox -> email.in(mailbox).orElseThrow().changed().isAfter(since));
        return new EmailUpdate(
                email.id(), email.thread(), !email.changes().keywords().isAfter(since), stayedIn);
    }

    static EmailObject email(StoredEmail email) {
        return new EmailObject(
                email.id(),
                email.thread(),
                new MessageRow.Source(email.content().blob(), email.content().header()),
                email.content().octets(),
                email.content().received(),
                email.keywords(),
                email.shownIn());
    }

    /** What lists show of messages, in their order. */
    public List<Optional<EncodedSummary>> summaries(List<EmailObject> emails) {
        return messages.summaries(
                emails, EmailObject::id, email -> email.source().header());
    }

    /** Visits the messages of a mailbox, or all, the latest first, until the visitor returns false. */
    public void list(Optional<MailboxId> mailbox, TimeRange received, Visitor visitor) {
        messages.list(mailbox).latestFirst(received, row -> visitor.visit(row.email(), row.thread()));
    }

    /** The same with the oldest first. */
    public void listOldestFirst(Optional<MailboxId> mailbox, TimeRange received, Visitor visitor) {
        messages.list(mailbox).oldestFirst(received, row -> visitor.visit(row.email(), row.thread()));
    }

    /** The messages of a mailbox, or of all, that have each of some {@link FlaggedEmails#FLAGS} and none of others. */
    public FlaggedEmails flagged(Optional<MailboxId> mailbox, Set<String> with, Set<String> without) {
        return new FlaggedEmails(messages, mailbox, with, without);
    }

    /** The messages of a mailbox, or of all, that have a keyword; empty when they must be looked for one by one. See {@link KeywordLookup#find}. */
    public Optional<FlaggedEmails> withKeyword(
            Optional<MailboxId> mailbox, String keyword, MailboxIndexes indexes, long mostRead) {
        return new KeywordLookup(reads, account, keyword, indexes).find(mailbox, mostRead);
    }

    /** Visits messages. */
    @FunctionalInterface
    public interface Visitor {
        /** Takes a message and its thread; returns whether to go on. */
        boolean visit(EmailId email, ThreadId thread);
    }

    /** Visits the messages of threads in ascending order of thread and id. Copies can make a thread as long as the account. */
    public void threads(Set<ThreadId> threads, Consumer<EmailObject> visitor) {
        Portions<EmailId> portions = new Portions<>(EmailObject.PORTION, ids -> {
            emails(ids).forEach(visitor);
            return true;
        });
        messages.threads(threads, portions::add);
        portions.flush();
    }

    /** The first message with these bytes that passes a test; those behind it are not read. */
    public Optional<EmailObject> firstOf(BlobId blob, Predicate<EmailObject> test) {
        return messages.firstOf(blob, email -> email.isVisible() && test.test(email(email)))
                .map(AccountView::email);
    }

    /** Whether the account uploaded a blob lately, or one of its messages names it. */
    public boolean hasBlob(BlobId blob) {
        return reads.hasBlob(account.id(), blob);
    }

    /** Position of its first change: an account is as old as its INBOX. */
    public Position created() {
        return reads.mailbox(account.id(), MailboxName.INBOX)
                .map(inbox -> inbox.changes().created())
                .orElse(Position.NONE);
    }

    /** The earliest state of a type from which on {@link #changes} knows all that was destroyed. */
    public Position earliest(ChangeType type) {
        return reads.forgotten(account.id(), type);
    }

    /** Whether a state may be of changes that the cluster lost when it went on from one replica. */
    public boolean isLost(Position state) {
        return LostPositions.include(reads.rows(), state);
    }

    /** All that changed after a state; for types of which an account has few objects. */
    public ObjectChanges changes(ChangeType type, Position since) {
        return changes(type, since, since, Integer.MAX_VALUE);
    }

    /**
     * A page of what changed. An object stands in the log where it changed last, so one that was created before {@code since} may not have been on the earlier pages.
     *
     * @param origin the state from which the first page began
     * @param since the state that the page before reached; of the first page {@code origin}
     * @param most number of objects
     */
    public ObjectChanges changes(ChangeType type, Position origin, Position since, int most) {
        return changes(type, origin, since, most, most);
    }

    /** The same, where the page also ends behind {@code mostCreated} new objects. */
    public ObjectChanges changes(ChangeType type, Position origin, Position since, int most, int mostCreated) {
        List<Long> created = new ArrayList<>();
        List<Long> updated = new ArrayList<>();
        List<Long> destroyed = new ArrayList<>();
        List<Long> returned = new ArrayList<>();
        Position reached = since;
        List<StoredChange> portion;
        do {
            portion = reads.changes(account.id(), type, reached, PORTION);
            for (StoredChange change : portion) {
                if (created.size() + updated.size() + destroyed.size() == most || created.size() == mostCreated) {
                    return new ObjectChanges(reached, true, created, updated, destroyed, returned);
                }
                boolean mayBeKnown = !change.first().isAfter(since);
                if (change.object() == ObjectChange.ONLY && DEFAULTS.contains(type)) {
                    updated.add(change.object());
                } else if (change.isDestroyed()) {
                    addIf(mayBeKnown, change, destroyed);
                } else if (change.created().isAfter(origin)) {
                    created.add(change.object());
                    addIf(mayBeKnown, change, returned);
                } else {
                    updated.add(change.object());
                }
                reached = change.at();
            }
        } while (portion.size() == PORTION);
        return new ObjectChanges(state(type), false, created, updated, destroyed, returned);
    }

    private static void addIf(boolean isSo, StoredChange change, List<Long> objects) {
        if (isSo) {
            objects.add(change.object());
        }
    }

    /** One small object. */
    public Optional<SmallObject> object(ObjectKind kind, long id) {
        return reads.object(account.id(), kind, id).map(AccountView::small);
    }

    private static SmallObject small(StoredObject object) {
        return new SmallObject(object.id(), object.value());
    }

    /** The small objects of a kind in ascending order of id. */
    public List<SmallObject> objects(ObjectKind kind) {
        return reads.objects(account.id(), kind).stream()
                .map(AccountView::small)
                .toList();
    }
}
