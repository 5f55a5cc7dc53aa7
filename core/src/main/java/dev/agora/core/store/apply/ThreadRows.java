package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.ThreadId;
import dev.agora.core.store.row.EmailCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredChange;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.StoredEmail.Membership;
import dev.agora.core.store.row.StoredThread;
import dev.agora.core.store.row.StoredThread.Share;
import dev.agora.core.store.row.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The threads that one operation touches: changed in memory, written by {@link #write}. Confined to the applying thread. */
final class ThreadRows {
    private final WriteSet writes;
    private final AccountId account;
    private final MailboxRows mailboxes;
    private final Load load;
    private final SortedMap<ThreadId, StoredThread> before = new TreeMap<>();
    private final SortedMap<ThreadId, StoredThread> now = new TreeMap<>();

    /** Threads to which a message came, or that one left. */
    private final Set<ThreadId> regrouped = new HashSet<>();

    ThreadRows(WriteSet writes, AccountId account, MailboxRows mailboxes, Load load) {
        this.writes = writes;
        this.account = account;
        this.mailboxes = mailboxes;
        this.load = load;
    }

    /** The thread of a new message: that of the first key that is known, else one of its own. A thread never changes its id, so two are never joined. */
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
        ThreadId thread = found == null ? new ThreadId(email.value()) : found;
        for (byte[] key : unknown) {
            writes.put(Table.THREAD_KEYS, Keys.threadKey(account, key), Keys.number(thread.value()));
            writes.put(Table.THREAD_PARTS, Keys.threadKeyPart(account, thread, key), new byte[0]);
        }
        return thread;
    }

    /** Counts a message anew, in its thread and in how many threads the mailboxes have that hold it or held it. */
    void count(@Nullable StoredEmail old, StoredEmail email, Set<MailboxId> concerned) {
        if (old == null) {
            writes.put(Table.THREAD_PARTS, Keys.threadEmail(account, email.thread(), email.id()), new byte[0]);
        }
        StoredThread thread = thread(email.thread());
        load.add(thread);
        SortedMap<MailboxId, Share> shares = new TreeMap<>();
        for (MailboxId mailbox : concerned) {
            Share less = old == null ? Share.NOTHING : share(old, mailbox);
            Share more = share(email, mailbox);
            if (!less.equals(more)) {
                shares.put(
                        mailbox, change(thread, mailbox, more.emails() - less.emails(), more.unread() - less.unread()));
            }
        }
        if (!shares.isEmpty()) {
            thread = thread.with(shares);
            now.put(thread.id(), thread);
        }
        int difference = (email.isVisible() ? 1 : 0) - (old != null && old.isVisible() ? 1 : 0);
        if (difference != 0) {
            now.put(thread.id(), thread.withEmails(thread.emails() + difference));
            regrouped.add(thread.id());
        }
    }

    private static Share share(StoredEmail email, MailboxId mailbox) {
        Membership place = email.mailboxes().get(mailbox);
        return place == null || place.isDeleted() ? Share.NOTHING : new Share(1, email.isUnread() ? 1 : 0);
    }

    /** Updates the totals of a mailbox, and returns its new share of the thread. */
    private Share change(StoredThread thread, MailboxId mailbox, int emails, int unread) {
        Share old = thread.mailboxes().getOrDefault(mailbox, Share.NOTHING);
        Share share = old.with(emails, unread);
        int threads = Integer.signum(share.emails()) - Integer.signum(old.emails());
        int unreadThreads = Integer.signum(share.unread()) - Integer.signum(old.unread());
        if (threads != 0 || unreadThreads != 0) {
            mailboxes
                    .find(mailbox)
                    .ifPresent(found ->
                            mailboxes.put(found.withTotals(found.totals().withThreads(threads, unreadThreads))));
        }
        return share;
    }

    /** Reads the threads of many messages at once, which takes half the time. */
    void load(List<StoredEmail> emails) {
        List<ThreadId> unread = emails.stream()
                .map(StoredEmail::thread)
                .distinct()
                .filter(id -> !now.containsKey(id))
                .toList();
        List<byte @Nullable []> rows = writes.getAll(
                Table.THREADS,
                unread.stream().map(id -> Keys.thread(account, id)).toList());
        for (int index = 0; index < unread.size(); index++) {
            open(unread.get(index), rows.get(index));
        }
    }

    private StoredThread thread(ThreadId id) {
        StoredThread open = now.get(id);
        return open == null ? open(id, writes.get(Table.THREADS, Keys.thread(account, id))) : open;
    }

    private StoredThread open(ThreadId id, byte @Nullable [] row) {
        StoredThread open = row == null ? StoredThread.begin(id) : EmailCodec.thread(id, row);
        before.put(id, open);
        now.put(id, open);
        return open;
    }

    /** Writes what changed; a thread to which a message came, or that one left, takes the next position. */
    void write(ChangeLog log) {
        now.forEach((id, thread) -> {
            StoredThread old = before.get(id);
            boolean hasMoved =
                    old == null || old.emails() != thread.emails() || (regrouped.contains(id) && log.isExact());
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
