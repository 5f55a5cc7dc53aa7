package dev.agora.core.mail;

import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.store.row.StoredMailbox;
import java.util.Collection;
import java.util.Optional;

/**
 * A mailbox as of one moment.
 *
 * @param id its id, stable over renames
 * @param name full name in UTF-8, levels parted by {@code /}; the inbox is always {@code INBOX}
 * @param uidValidity RFC 9051 §2.3.1.1; changes for an id only when two histories have given out its UIDs (ADR 101)
 * @param uidNext the UID the next message will get, at least
 * @param highestModSeq position of the last change in it
 * @param role special use without the backslash in lower case ({@code sent}, {@code trash}, …), empty for none (RFC 6154)
 * @param isSubscribed whether it is subscribed
 * @param messages number of messages
 * @param unseen number of messages without {@code \Seen}
 * @param deleted number of messages with {@code \Deleted}
 * @param octets sum of the messages' sizes
 */
public record MailboxInfo(
        MailboxId id,
        String name,
        long uidValidity,
        long uidNext,
        Position highestModSeq,
        Optional<String> role,
        boolean isSubscribed,
        long messages,
        long unseen,
        long deleted,
        long octets) {
    /** What one takes beside its name. */
    private static final int HEAP_OCTETS = 256;

    /** The memory that a list of mailboxes takes. */
    public static long heapOctets(Collection<MailboxInfo> mailboxes) {
        return mailboxes.stream()
                .mapToLong(info -> HEAP_OCTETS + 2L * info.name.length())
                .sum();
    }

    static MailboxInfo of(StoredMailbox mailbox, String name) {
        StoredMailbox.Totals totals = mailbox.totals();
        return new MailboxInfo(
                mailbox.id(),
                name,
                mailbox.uids().validity(),
                mailbox.uids().next(),
                mailbox.changes().messages(),
                mailbox.role().isEmpty() ? Optional.empty() : Optional.of(mailbox.role()),
                mailbox.isSubscribed(),
                totals.messages(),
                totals.unseen(),
                totals.deleted(),
                totals.octets());
    }
}
