package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.OperationId;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.EmailCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Removes the rows of a deleted account, some in each step. A step goes on where the last one ended: RocksDB goes past each row that was deleted lately, so steps
 * that began at the first row would cost the square of the account's size. Confined to the applying thread.
 */
final class AccountRemoval {
    private static final int MOST_ROWS = 1000;

    /** Tables whose rows begin with an account, in the order in which a deleted one loses them. A stored progress names a place in this list. */
    private static final List<Table> OF_ACCOUNTS = List.of(
            Table.EMAILS,
            Table.SUMMARIES,
            Table.UIDS,
            Table.UID_MAPS,
            Table.LISTS,
            Table.THREADS,
            Table.THREAD_PARTS,
            Table.THREAD_KEYS,
            Table.CHANGES,
            Table.VANISHED,
            Table.METADATA,
            Table.OBJECTS,
            Table.MAILBOX_NAMES,
            Table.SUBSCRIPTIONS,
            Table.MAILBOXES);

    private AccountRemoval() {}

    /** Does the next step of the job {@code id}; the result is Running while there may be more. */
    static OperationResult step(WriteSet writes, AccountId account, OperationId id) {
        byte[] prefix = Keys.account(account);
        byte[] progress = writes.get(Table.JOB_PROGRESS, Keys.operation(id));
        byte[] from = progress == null ? prefix : Arrays.copyOfRange(progress, 1, progress.length);
        for (int place = progress == null ? 0 : progress[0]; place < OF_ACCOUNTS.size(); place++) {
            Table table = OF_ACCOUNTS.get(place);
            List<Map.Entry<byte[], byte[]>> rows = writes.list(table, from, Keys.after(prefix), MOST_ROWS, Map::entry);
            if (!rows.isEmpty()) {
                rows.forEach(row -> writes.delete(table, row.getKey()));
                if (table == Table.EMAILS) {
                    releaseBlobs(writes, account, rows);
                }
                note(writes, id, place, rows.getLast().getKey());
                return new OperationResult.Running();
            }
            from = prefix;
        }
        return new OperationResult.Done();
    }

    /** Asks once for each blob whether it is still in use, as {@link Purge} does and for the same reason. */
    private static void releaseBlobs(WriteSet writes, AccountId account, List<Map.Entry<byte[], byte[]>> emails) {
        Set<BlobId> blobs = new LinkedHashSet<>();
        for (Map.Entry<byte[], byte[]> row : emails) {
            StoredEmail email = EmailCodec.email(Keys.emailOf(row.getKey()), row.getValue());
            BlobUses.forget(writes, email.content().blob(), account, email.id().value());
            blobs.add(email.content().blob());
        }
        blobs.forEach(blob -> BlobUses.dropIfUnused(writes, blob));
    }

    private static void note(WriteSet writes, OperationId id, int place, byte[] lastKey) {
        if (writes.hasFormat(LogFormats.BOUNDED_WORK)) {
            byte[] progress = ByteBuffer.allocate(1 + lastKey.length)
                    .put((byte) place)
                    .put(lastKey)
                    .array();
            writes.put(Table.JOB_PROGRESS, Keys.operation(id), progress);
        }
    }
}
