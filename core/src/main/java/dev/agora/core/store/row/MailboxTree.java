package dev.agora.core.store.row;

import dev.agora.core.model.MailboxId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The mailboxes of an account with their full names, as of one moment. */
public final class MailboxTree {
    private final Map<MailboxId, StoredMailbox> byId = new HashMap<>();

    /** The tree of all mailboxes of an account. */
    public MailboxTree(Collection<StoredMailbox> all) {
        all.forEach(mailbox -> byId.put(mailbox.id(), mailbox));
    }

    /** A mailbox of the tree; empty for one that is being deleted, which messages may still name. */
    public Optional<StoredMailbox> find(MailboxId mailbox) {
        return Optional.ofNullable(byId.get(mailbox));
    }

    /** The full name: the names of all levels, the highest first, parted by {@link MailboxName#SEPARATOR}. */
    public String nameOf(StoredMailbox mailbox) {
        return nameOf(mailbox, this::find);
    }

    /** The same without a tree: {@code find} gives the mailboxes above. */
    public static String nameOf(StoredMailbox mailbox, Function<MailboxId, Optional<StoredMailbox>> find) {
        Deque<String> levels = new ArrayDeque<>();
        Optional<StoredMailbox> level = Optional.of(mailbox);
        while (level.isPresent()) {
            levels.addFirst(level.get().name());
            level = level.get().parent().flatMap(find);
        }
        return String.join(String.valueOf(MailboxName.SEPARATOR), levels);
    }
}
