package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.EmailCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.store.row.StoredThread;
import dev.agora.core.store.row.StoredThread.Share;
import dev.agora.core.store.row.Table;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The threads that one operation touches: changed in memory, written by {@link #write}. Confined to the applying thread. */
final class ThreadRows {
    /** The row of a thread in about 250 mailboxes. Each message that joins a thread rewrites its row, and one mail can have 1,000 recipients. Part of the log's format. */
    private static final int WIDE_OCTETS = 2048;

    private final WriteSet writes;
    private final AccountId account;
    private final MailboxRows mailboxes;
    private final Load load;
    private final SortedMap<ThreadId, Open> opened = new TreeMap<>();

    /** The rows of the last {@link #load}. A row is decoded only when its thread changes, because only then does {@link Load} count it. */
    private final Map<ThreadId, byte @Nullable []> loaded = new HashMap<>();

    /** A thread that is changed in place. It may be in thousands of mailboxes, which must not be copied for each message. */
    private static final class Open {
        final StoredThread before;
        final SortedMap<MailboxId, Share> shares;
        int emails;

        /** Whether a message came to it, or left it. */
        boolean isRegrouped;

        Open(StoredThread before) {
            this.before = before;
            this.shares = new TreeMap<>(before.mailboxes());
            this.emails = before.emails();
        }
    }

    ThreadRows(WriteSet writes, AccountId account, MailboxRows mailboxes, Load load) {
        this.writes = writes;
        this.account = account;
        this.mailboxes = mailboxes;
        this.load = load;
    }

    /** The thread of a new message: that of the first key that is known unless it is too wide, else one of its own. A thread never changes its id, so two are never joined. */
    ThreadId find(EmailId email, List<byte[]> keys) {
        ThreadId found = null;
        List<byte[]> unknown = new ArrayList<>();
        for (byte[] key : keys) {
            byte[] thread = writes.get(Table.THREAD_KEYS, Keys.threadKey(account, key));
            if (thread == null) {
                unknown.add(key);
            } else if (found == null) {
                found = new ThreadId(Keys.number(thread));
            }
        }
        ThreadId thread = found == null || isWide(found) ? new ThreadId(email.value()) : found;
        for (byte[] key : unknown) {
            writes.put(Table.THREAD_KEYS, Keys.threadKey(account, key), Keys.number(thread.value()));
            writes.put(Table.THREAD_PARTS, Keys.threadKeyPart(account, thread, key), new byte[0]);
        }
        return thread;
    }

    private boolean isWide(ThreadId thread) {
        return writes.hasFormat(LogFormats.BOUNDED_ROWS)
                && writes.find(Table.THREADS, Keys.thread(account, thread))
                        .filter(row -> row.length > WIDE_OCTETS)
                        .isPresent();
    }

    /** Counts a message anew, in its thread and in how many threads the mailboxes have that hold it or held it. */
    void count(@Nullable StoredEmail old, StoredEmail email, Set<MailboxId> concerned) {
        if (old == null) {
            writes.put(Table.THREAD_PARTS, Keys.threadEmail(account, email.thread(), email.id()), new byte[0]);
        }
        Open thread = opened.computeIfAbsent(email.thread(), this::open);
        for (MailboxId mailbox : concerned) {
            Share less = old == null ? Share.NOTHING : share(old, mailbox);
            Share more = share(email, mailbox);
            if (!less.equals(more)) {
                change(thread, mailbox, more.emails() - less.emails(), more.unread() - less.unread());
            }
        }
        int difference = (email.isVisible() ? 1 : 0) - (old != null && old.isVisible() ? 1 : 0);
        thread.emails += difference;
        thread.isRegrouped |= difference != 0;
    }

    private static Share share(StoredEmail email, MailboxId mailbox) {
        Membership place = email.mailboxes().get(mailbox);
        return place == null || place.isDeleted() ? Share.NOTHING : new Share(1, email.isUnread() ? 1 : 0);
    }

    /** Updates the totals of a mailbox, and its share of the thread. */
    private void change(Open thread, MailboxId mailbox, int emails, int unread) {
        Share old = thread.shares.getOrDefault(mailbox, Share.NOTHING);
        Share share = old.with(emails, unread);
        int threads = Integer.signum(share.emails()) - Integer.signum(old.emails());
        int unreadThreads = Integer.signum(share.unread()) - Integer.signum(old.unread());
        if (threads != 0 || unreadThreads != 0) {
            mailboxes
                    .find(mailbox)
                    .ifPresent(found ->
                            mailboxes.put(found.withTotals(found.totals().withThreads(threads, unreadThreads))));
        }
        thread.shares.compute(mailbox, (_, _) -> share.equals(Share.NOTHING) ? null : share);
    }

    /** Reads the threads of many messages at once, which takes half the time. */
    void load(List<StoredEmail> emails) {
        List<ThreadId> unread = emails.stream()
                .map(StoredEmail::thread)
                .distinct()
                .filter(id -> !opened.containsKey(id))
                .toList();
        List<byte @Nullable []> rows = writes.getAll(
                Table.THREADS,
                unread.stream().map(id -> Keys.thread(account, id)).toList());
        loaded.clear();
        for (int index = 0; index < unread.size(); index++) {
            loaded.put(unread.get(index), rows.get(index));
        }
    }

    private Open open(ThreadId id) {
        byte[] row = loaded.containsKey(id) ? loaded.get(id) : writes.get(Table.THREADS, Keys.thread(account, id));
        StoredThread thread = row == null ? StoredThread.begin(id) : EmailCodec.thread(id, row);
        load.add(thread.mailboxes().size());
        return new Open(thread);
    }

    /** Writes what changed; a thread to which a message came, or that one left, takes the next position. */
    void write(ChangeLog log) {
        opened.forEach((id, open) -> {
            StoredThread old = open.before;
            StoredThread thread = new StoredThread(id, old.created(), old.last(), open.emails, open.shares);
            boolean hasMoved =
                    old.emails() != thread.emails() || (open.isRegrouped && writes.hasFormat(LogFormats.EXACT_CHANGES));
            if (hasMoved || !thread.equals(old)) {
                writes.put(
                        Table.THREADS,
                        Keys.thread(account, id),
                        EmailCodec.encode(hasMoved ? moved(thread, log) : thread));
            }
        });
    }

    private static StoredThread moved(StoredThread thread, ChangeLog log) {
        Position at = log.next();
        Position created = thread.created().equals(Position.NONE) ? at : thread.created();
        log.move(
                ChangeType.THREAD,
                thread.last(),
                new StoredChange(thread.id().value(), at, created, thread.emails() == 0));
        return thread.movedTo(created, at);
    }
}
