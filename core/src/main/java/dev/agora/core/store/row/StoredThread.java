package dev.agora.core.store.row;

import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A thread's row. It counts only messages that some mailbox holds without {@code \Deleted}.
 *
 * @param created position at which it came to be
 * @param last position at which a message came or went: where it stands in the log of changes
 * @param emails number of messages
 * @param mailboxes what each mailbox holds of it
 */
public record StoredThread(
        ThreadId id, Position created, Position last, int emails, SortedMap<MailboxId, Share> mailboxes) {
    /** Copies the map. */
    public StoredThread {
        mailboxes = Collections.unmodifiableSortedMap(new TreeMap<>(mailboxes));
    }

    /** Number of messages, and of unread ones. */
    public record Share(int emails, int unread) {
        /** None. */
        public static final Share NOTHING = new Share(0, 0);

        /** With so many more. */
        public Share with(int more, int moreUnread) {
            return new Share(emails + more, unread + moreUnread);
        }
    }

    /** A thread before its first message. */
    public static StoredThread begin(ThreadId id) {
        return new StoredThread(id, Position.NONE, Position.NONE, 0, Collections.emptySortedMap());
    }

    /** The same at other positions. */
    public StoredThread movedTo(Position begun, Position changed) {
        return new StoredThread(id, begun, changed, emails, mailboxes);
    }
}
