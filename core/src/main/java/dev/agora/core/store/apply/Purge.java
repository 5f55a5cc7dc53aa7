package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ThreadId;
import dev.agora.core.model.Uid;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Forgets messages that no mailbox holds. They are kept for a while, because sessions may still number them, and a client may still fetch their bytes
 * (RFC 8620 §6). Confined to the applying thread.
 *
 * <p>A step asks once for each thread and each blob whether it is still in use. RocksDB goes past each row that was deleted lately, so to ask for each message
 * would cost the square of a thread's length, or of a body's recipients.
 */
final class Purge {

    /** Keys of threads that one step forgets. A thread gains up to 16 with each message, and loses all with its last one. */
    private static final int MOST_KEYS = 4000;

    private final WriteSet writes;
    private final Map<AccountThread, List<Removed>> threads = new LinkedHashMap<>();
    private final Set<BlobId> blobs = new LinkedHashSet<>();
    private final Set<Map.Entry<AccountId, EmailId>> forgotten = new HashSet<>();
    private final Map<AccountId, Overhead> overheads = new LinkedHashMap<>();
    private int keysLeft;

    private record AccountThread(AccountId account, ThreadId thread) {}

    /** A row of {@link Table#DUE}: a message left a mailbox at this command time. */
    private record Due(long millis, AccountId account, MailboxId mailbox, Uid uid, EmailId email) {
        byte[] key() {
            return Keys.due(millis, account, mailbox, uid);
        }

        static Due of(byte[] key, byte[] email) {
            ByteBuffer parts = ByteBuffer.wrap(key);
            return new Due(
                    parts.getLong(),
                    new AccountId(parts.getLong()),
                    new MailboxId(parts.getLong()),
                    new Uid(Integer.toUnsignedLong(parts.getInt())),
                    new EmailId(Keys.number(email)));
        }
    }

    /** A message that no mailbox holds. */
    private record Removed(Due due, StoredEmail email) {}

    private Purge(WriteSet writes) {
        this.writes = writes;
        this.keysLeft = writes.hasFormat(LogFormats.BOUNDED_WORK) ? MOST_KEYS : Integer.MAX_VALUE;
    }

    /** Forgets what {@link MailReads#due} finds, at most {@value DueRows#MOST}; the result is Running when there may be more. */
    static OperationResult apply(WriteSet writes, long grace, long now) {
        Purge step = new Purge(writes);
        boolean hasMoreRows = step.gather(now - grace, now);
        step.threads.forEach(step::leave);
        step.overheads.values().forEach(Overhead::write);
        step.blobs.forEach(blob -> BlobUses.dropIfUnused(writes, blob));
        boolean hasMoreUploads = Uploads.forget(writes, now - grace, now);
        return hasMoreRows || hasMoreUploads || step.keysLeft == 0
                ? new OperationResult.Running()
                : new OperationResult.Done();
    }

    /** Sorts the messages that are due by thread; of those that stay, only the old UID goes. Returns whether more may be due. */
    private boolean gather(long before, long now) {
        List<Due> rows = DueRows.MESSAGES.next(writes, before, now, Due::of);
        for (Due due : rows) {
            Optional<StoredEmail> gone = new MessageReads(writes, due.account)
                    .email(due.email)
                    .filter(email -> email.mailboxes().isEmpty())
                    .filter(email -> email.changes().goneMillis() <= before
                            || email.changes().goneMillis() > now);
            gone.ifPresentOrElse(
                    email -> threads.computeIfAbsent(
                                    new AccountThread(due.account, email.thread()), _ -> new ArrayList<>())
                            .add(new Removed(due, email)),
                    () -> forgetUid(due));
        }
        return rows.size() == DueRows.MOST;
    }

    /** Takes messages out of their thread, and forgets them. While keys of the thread are left over they stay due, so that the next step goes on here. */
    private void leave(AccountThread left, List<Removed> messages) {
        if (keysLeft == 0) {
            return;
        }
        AccountId account = left.account;
        messages.forEach(
                gone -> writes.delete(Table.THREAD_PARTS, Keys.threadEmail(account, left.thread, gone.email.id())));
        if (!hasLaterMessage(left, messages.getLast().email.id())) {
            forgetIfEmpty(account, left.thread);
        }
        if (keysLeft > 0) {
            messages.forEach(gone -> forget(account, gone));
        }
    }

    /** The oldest messages mostly go first, so this look goes past few deleted rows. */
    private boolean hasLaterMessage(AccountThread left, EmailId email) {
        byte[] from = Keys.threadEmail(left.account, left.thread, email);
        byte[] end = Keys.after(Keys.thread(left.account, left.thread));
        return writes.list(Table.THREAD_PARTS, from, end, 1, (part, _) -> Keys.threadKeyIn(part)).stream()
                .anyMatch(Optional::isEmpty);
    }

    private void forgetIfEmpty(AccountId account, ThreadId thread) {
        List<byte[]> keys = new ArrayList<>();
        boolean[] hasMessages = {false};
        // Messages come before keys, so no key is found while the thread has a message.
        writes.scanPrefix(Table.THREAD_PARTS, Keys.thread(account, thread), (part, empty) -> {
            Keys.threadKeyIn(part).ifPresentOrElse(keys::add, () -> hasMessages[0] = true);
            return !hasMessages[0] && keys.size() < keysLeft;
        });
        for (byte[] key : keys) {
            writes.delete(Table.THREAD_KEYS, Keys.threadKey(account, key));
            writes.delete(Table.THREAD_PARTS, Keys.threadKeyPart(account, thread, key));
        }
        keysLeft -= keys.size();
        if (!hasMessages[0] && keysLeft > 0) {
            writes.delete(Table.THREADS, Keys.thread(account, thread));
        }
    }

    private void forget(AccountId account, Removed gone) {
        StoredEmail email = gone.email;
        // A message is due once for each mailbox that it has left.
        if (forgotten.add(Map.entry(account, email.id()))) {
            overheads
                    .computeIfAbsent(account, _ -> new Overhead(writes, account))
                    .count(email, null);
        }
        writes.delete(Table.EMAILS, Keys.email(account, email.id()));
        writes.delete(Table.SUMMARIES, Keys.email(account, email.id()));
        BlobUses.forget(writes, email.content().blob(), account, email.id().value());
        blobs.add(email.content().blob());
        forgetUid(gone.due);
    }

    private void forgetUid(Due due) {
        writes.delete(Table.UIDS, Keys.uid(due.account, due.mailbox, due.uid.value()));
        writes.delete(Table.DUE, due.key());
    }
}
