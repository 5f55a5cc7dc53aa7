package dev.agora.core.mail.objects;

import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.store.row.MailboxName;
import java.util.Optional;

/**
 * A mailbox as of one moment; messages with {@code \Deleted} do not count.
 *
 * @param parent the mailbox above it; empty at the top
 * @param name one level of its full name
 * @param role special use in lower case, {@code inbox} for INBOX, empty text for none
 * @param sortOrder its place among its siblings
 * @param counts what it holds
 * @param changed position of the last change of anything but the counts
 */
public record MailboxObject(
        MailboxId id,
        Optional<MailboxId> parent,
        String name,
        String role,
        int sortOrder,
        boolean isSubscribed,
        Counts counts,
        Position changed) {
    /** Longest name in octets, those of the mailboxes above it and the slashes between counted in. */
    public static final int MOST_NAME_OCTETS = MailboxName.MAX_BYTES;

    /** Most levels of the tree of mailboxes. */
    public static final int MOST_LEVELS = MailboxName.MAX_LEVELS;

    /** What is wrong with a name; empty when a mailbox may have it. */
    public static Optional<String> problem(String name) {
        return name.indexOf(MailboxName.SEPARATOR) >= 0
                ? Optional.of("the name of a mailbox must not have a '" + MailboxName.SEPARATOR + "'")
                : MailboxName.problem(name);
    }

    /** Messages, unread ones, threads, and threads with an unread message (RFC 8621 §2). */
    public record Counts(long emails, long unreadEmails, long threads, long unreadThreads) {}
}
