package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.store.MailReads;
import dev.agora.core.model.ThreadId;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Forgets messages that no mailbox holds. They are kept for a while, because sessions may still number them, and a client may still fetch their bytes
 * (RFC 8620 §6).
 */
final class Purge {
    private static final int MOST_ROWS = 500;

    private final WriteSet writes;

    // Whether these are still in use is asked once a step. RocksDB goes past each row that was deleted lately,
    // so to ask for each message would cost the square of a thread's length, or of a body's recipients.
    private final Set<AccountThread> threads = new LinkedHashSet<>();
    private final Set<BlobId> blobs = new LinkedHashSet<>();

    private record AccountThread(AccountId account, ThreadId thread) {}

    private Purge(WriteSet writes) {
        this.writes = writes;
    }

    /** Forgets what {@link MailReads#scanDue} finds, at most {@value #MOST_ROWS}; the result is Running when there may be more. */
    static OperationResult apply(WriteSet writes, long grace, long now) {
        List<byte[]> due = new ArrayList<>();
        List<EmailId> emails = new ArrayList<>();
        new MailReads(writes).scanDue(Table.DUE, now - grace, now, (key, email) -> {
            due.add(key);
            emails.add(new EmailId(Keys.number(email)));
            return due.size() < MOST_ROWS;
        });
        Purge step = new Purge(writes);
        for (int index = 0; index < due.size(); index++) {
            ByteBuffer key = ByteBuffer.wrap(due.get(index)).position(Long.BYTES);
            AccountId account = new AccountId(key.getLong());
            writes.delete(Table.UIDS, Keys.uid(account, new MailboxId(key.getLong()), key.getInt()));
            writes.delete(Table.DUE, due.get(index));
            EmailId email = emails.get(index);
            Optional<StoredEmail> found = new MessageReads(writes, account).email(email);
            found.filter(row -> row.mailboxes().isEmpty())
                    .filter(row -> row.changes().goneMillis() <= now - grace
                            || row.changes().goneMillis() > now)
                    .ifPresent(row -> step.forget(account, row));
        }
        step.threads.forEach(left -> step.forgetIfEmpty(left.account, left.thread));
        step.blobs.forEach(blob -> BlobUses.dropIfUnused(writes, blob));
        boolean hasMoreUploads = Uploads.forget(writes, now - grace, now, MOST_ROWS);
        return due.size() < MOST_ROWS && !hasMoreUploads ? new OperationResult.Done() : new OperationResult.Running();
    }

    private void forget(AccountId account, StoredEmail email) {
        writes.delete(Table.EMAILS, Keys.email(account, email.id()));
        writes.delete(Table.SUMMARIES, Keys.email(account, email.id()));
        writes.delete(Table.THREAD_PARTS, Keys.threadEmail(account, email.thread(), email.id()));
        BlobUses.forget(writes, email.content().blob(), account, email.id().value());
        threads.add(new AccountThread(account, email.thread()));
        blobs.add(email.content().blob());
    }

    private void forgetIfEmpty(AccountId account, ThreadId thread) {
        List<byte[]> keys = new ArrayList<>();
        boolean[] hasMessages = {false};
        writes.scanPrefix(Table.THREAD_PARTS, Keys.thread(account, thread), (part, empty) -> {
            Keys.threadKeyIn(part).ifPresentOrElse(keys::add, () -> hasMessages[0] = true);
            return !hasMessages[0];
        });
        if (!hasMessages[0]) {
            for (byte[] key : keys) {
                writes.delete(Table.THREAD_KEYS, Keys.threadKey(account, key));
                writes.delete(Table.THREAD_PARTS, Keys.threadKeyPart(account, thread, key));
            }
            writes.delete(Table.THREADS, Keys.thread(account, thread));
        }
    }
}
