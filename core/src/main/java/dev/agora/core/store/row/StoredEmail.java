package dev.agora.core.store.row;

import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A message: one object, however many mailboxes hold it.
 *
 * @param keywords flags but {@code \Deleted}, as {@link Flags} orders them: the same in all mailboxes
 * @param mailboxes those that hold it; none once it is removed, until it is purged
 */
public record StoredEmail(
        EmailId id,
        ThreadId thread,
        Content content,
        SortedSet<String> keywords,
        Changes changes,
        SortedMap<MailboxId, Membership> mailboxes) {
    /** Most mailboxes that a client can put one message into. */
    public static final int MOST_MAILBOXES = 100;

    /** Copies the map. */
    public StoredEmail {
        mailboxes = Collections.unmodifiableSortedMap(new TreeMap<>(mailboxes));
    }

    /**
     * What never changes.
     *
     * @param blob the bytes as they were given
     * @param header lines that precede the blob in this message, added at delivery; not to be changed
     * @param octets of header and blob together
     * @param received when it came in (IMAP's internal date)
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Content(BlobId blob, byte[] header, long octets, Instant received) {}

    /**
     * The positions at which the message changed.
     *
     * @param arrived position at which it came in
     * @param created position since which clients see it: the same, or where the last {@code \Deleted} was taken back
     * @param last position of the last change of any kind: where it stands in the log of changes
     * @param keywords position of the last change of its keywords
     * @param goneMillis command time at which the last mailbox lost it; 0 while one holds it
     */
    public record Changes(Position arrived, Position created, Position last, Position keywords, long goneMillis) {
        /** Before the first change. */
        public static final Changes NONE = new Changes(Position.NONE, Position.NONE, Position.NONE, Position.NONE, 0);
    }

    /**
     * The message's UID and state in one mailbox.
     *
     * @param isDeleted whether it has {@code \Deleted} there
     * @param changed position at which it came there, or {@code \Deleted} changed
     * @param saved command time at which it came there
     */
    public record Membership(Uid uid, boolean isDeleted, Position changed, Instant saved) {
        /** The same, with {@code \Deleted} or without. */
        public Membership withDeleted(boolean deleted) {
            return new Membership(uid, deleted, changed, saved);
        }
    }

    /** Its place in a mailbox, if it holds it. */
    public Optional<Membership> in(MailboxId mailbox) {
        return Optional.ofNullable(mailboxes.get(mailbox));
    }

    /** Its MODSEQ in a mailbox (RFC 7162 §3.1), which never drops, also not when it has left. */
    public Position modSeq(MailboxId mailbox) {
        return in(mailbox)
                .map(Membership::changed)
                .map(changed -> changed.isAfter(changes.keywords) ? changed : changes.keywords)
                .orElse(changes.last);
    }

    /** Its flags in a mailbox; one that has left the mailbox has {@code \Deleted}. */
    public SortedSet<String> flags(MailboxId mailbox) {
        return in(mailbox).map(Membership::isDeleted).orElse(true) ? Flags.with(keywords, Flags.DELETED) : keywords;
    }

    /** Whether a mailbox holds it without {@code \Deleted}: only then it is there for JMAP (RFC 8621 §4.1.1). */
    public boolean isVisible() {
        for (Membership place : mailboxes.values()) {
            if (!place.isDeleted()) {
                return true;
            }
        }
        return false;
    }

    /** The mailboxes that hold it without {@code \Deleted}, in a new set. */
    public SortedSet<MailboxId> shownIn() {
        SortedSet<MailboxId> shown = new TreeSet<>();
        mailboxes.forEach((mailbox, place) -> {
            if (!place.isDeleted()) {
                shown.add(mailbox);
            }
        });
        return shown;
    }

    /** Whether it is neither read nor a draft (RFC 8621 §2, unreadEmails). */
    public boolean isUnread() {
        return !keywords.contains(Flags.SEEN) && !keywords.contains(Flags.DRAFT);
    }

    /** The same with other keywords. */
    public StoredEmail withKeywords(SortedSet<String> other) {
        return new StoredEmail(id, thread, content, other, changes, mailboxes);
    }

    /** The same with another place in a mailbox. */
    public StoredEmail with(MailboxId mailbox, Membership membership) {
        TreeMap<MailboxId, Membership> places = new TreeMap<>(mailboxes);
        places.put(mailbox, membership);
        return new StoredEmail(id, thread, content, keywords, changes, places);
    }

    /** The same without a mailbox. */
    public StoredEmail without(MailboxId mailbox) {
        TreeMap<MailboxId, Membership> places = new TreeMap<>(mailboxes);
        places.remove(mailbox);
        return new StoredEmail(id, thread, content, keywords, changes, places);
    }
}
