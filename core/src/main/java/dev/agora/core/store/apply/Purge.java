package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Forgets messages that no mailbox holds. They are kept for a while, because sessions may still number them, and a client may still fetch their bytes
 * (RFC 8620 §6).
 */
final class Purge {
    private static final int MOST_ROWS = 500;
    /** Keys of threads that one step forgets. A thread gains up to 16 with each message, and loses all with its last one. */
    private static final int MOST_KEYS = 4000;

    private Purge() {}

    /** Forgets what was removed before {@code now - grace}, the oldest first, at most {@value #MOST_ROWS}; the result is Running when there may be more. */
    static OperationResult apply(WriteSet writes, long grace, long now) {
        List<byte[]> due = new ArrayList<>();
        List<EmailId> emails = new ArrayList<>();
        writes.scan(Table.DUE, new byte[0], Keys.number(Math.max(0, now - grace)), (key, email) -> {
            due.add(key);
            emails.add(new EmailId(Keys.number(email)));
            return due.size() < MOST_ROWS;
        });
        int keysLeft = new MailReads(writes).logFormat() >= LogFormats.BOUNDED_WORK ? MOST_KEYS : Integer.MAX_VALUE;
        for (int index = 0; index < due.size(); index++) {
            ByteBuffer key = ByteBuffer.wrap(due.get(index)).position(Long.BYTES);
            AccountId account = new AccountId(key.getLong());
            Optional<StoredEmail> gone = new MessageReads(writes, account)
                    .email(emails.get(index))
                    .filter(row -> row.mailboxes().isEmpty() && row.changes().goneMillis() <= now - grace);
            if (gone.isPresent()) {
                keysLeft -= leaveThread(writes, account, gone.get(), keysLeft);
                if (keysLeft == 0) {
                    return new OperationResult.Running(); // The message stays due, so the next step goes on here.
                }
                forget(writes, account, gone.get());
            }
            writes.delete(Table.UIDS, Keys.uid(account, new MailboxId(key.getLong()), key.getInt()));
            writes.delete(Table.DUE, due.get(index));
        }
        boolean hasMoreUploads = Uploads.forget(writes, now - grace, MOST_ROWS);
        return due.size() < MOST_ROWS && !hasMoreUploads ? new OperationResult.Done() : new OperationResult.Running();
    }

    private static void forget(WriteSet writes, AccountId account, StoredEmail email) {
        writes.delete(Table.EMAILS, Keys.email(account, email.id()));
        writes.delete(Table.SUMMARIES, Keys.email(account, email.id()));
        BlobUses.release(writes, email.content().blob(), account, email.id().value());
    }

    /** Takes a message out of its thread. After the last one it removes at most {@code most} keys, and the thread when they were fewer; returns how many. */
    private static int leaveThread(WriteSet writes, AccountId account, StoredEmail email, int most) {
        writes.delete(Table.THREAD_PARTS, Keys.threadEmail(account, email.thread(), email.id()));
        List<byte[]> keys = new ArrayList<>();
        boolean[] hasMessages = {false};
        // Messages come before keys, so no key is found while the thread has a message.
        writes.scanPrefix(Table.THREAD_PARTS, Keys.thread(account, email.thread()), (part, empty) -> {
            Keys.threadKeyIn(part).ifPresentOrElse(keys::add, () -> hasMessages[0] = true);
            return !hasMessages[0] && keys.size() < most;
        });
        for (byte[] key : keys) {
            writes.delete(Table.THREAD_KEYS, Keys.threadKey(account, key));
            writes.delete(Table.THREAD_PARTS, Keys.threadKeyPart(account, email.thread(), key));
        }
        if (!hasMessages[0] && keys.size() < most) {
            writes.delete(Table.THREADS, Keys.thread(account, email.thread()));
        }
        return keys.size();
    }
}
