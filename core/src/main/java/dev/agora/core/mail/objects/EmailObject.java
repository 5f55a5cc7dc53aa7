package dev.agora.core.mail.objects;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ThreadId;
import dev.agora.core.store.row.Flags;
import dev.agora.core.store.row.StoredEmail;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A message as of one moment.
 *
 * @param source where its bytes are
 * @param octets size of the message
 * @param received when it came in
 * @param flags system flags as {@code \Seen}, keywords as first written; never {@code \Deleted}
 * @param mailboxes that hold it without {@code \Deleted}; at least one
 */
public record EmailObject(
        EmailId id,
        ThreadId thread,
        MessageRow.Source source,
        long octets,
        Instant received,
        SortedSet<String> flags,
        SortedSet<MailboxId> mailboxes) {
    /** Most mailboxes that a client can put one message into. */
    public static final int MOST_MAILBOXES = StoredEmail.MOST_MAILBOXES;

    /** Keywords that a message has at most. */
    public static final int MOST_KEYWORDS = Flags.MAX_FLAGS;

    /** Messages that are read together. They may take 5 MB, in each request of an account. */
    public static final int PORTION = 100;

    private static final long ELEMENT_OCTETS = 80;

    /** Copies the mailboxes. */
    public EmailObject {
        mailboxes = Collections.unmodifiableSortedSet(new TreeSet<>(mailboxes));
    }

    /** About how much memory the keywords and mailboxes of these messages take. A user can make that 50 KB for each. */
    public static long heapOctets(Collection<EmailObject> emails) {
        long octets = 0;
        for (EmailObject email : emails) {
            octets += ELEMENT_OCTETS * (email.flags.size() + email.mailboxes.size());
            for (String flag : email.flags) {
                octets += flag.length();
            }
        }
        return octets;
    }
}
