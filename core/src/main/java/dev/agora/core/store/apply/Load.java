package dev.agora.core.store.apply;

import dev.agora.core.model.MailboxId;
import dev.agora.core.store.row.StoredMailbox;
import java.util.HashSet;
import java.util.Set;

/**
 * Counts the items that one operation handles: keywords, and places of messages and threads in mailboxes. A user chooses how many a message has, so the
 * number of messages does not bound time and memory. The count decides where a step ends, and is therefore part of the log's format (ADR 70). Confined to
 * the applying thread.
 */
final class Load {
    /** About ten megabytes. 500 ordinary messages have a quarter of it. */
    private static final int MOST_ITEMS = 10_000;

    private final Set<MailboxId> mailboxes = new HashSet<>();

    private long items;

    /** Counts keywords or places of a message or a thread. */
    void add(int count) {
        items += count;
    }

    /** Counts the keywords of a mailbox, once. */
    void add(StoredMailbox mailbox) {
        items += mailboxes.add(mailbox.id()) ? mailbox.keywords().size() : 0;
    }

    boolean isFull() {
        return items >= MOST_ITEMS;
    }
}
