package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.Reason;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Bytes that a client gave and no message names yet (RFC 8620 §6). Together they may be as large as the account's quota. Confined to the applying thread. */
final class Uploads {
    /** Uploads that one operation deletes to make room. Part of the log's format. */
    private static final int MOST_DELETED = 1000;

    private Uploads() {}

    /** A row of {@link Table#UPLOADS}. */
    private record Upload(long millis, AccountId account, BlobId blob) {
        /** Reads a key that ends with the blob. */
        static Upload of(long millis, AccountId account, byte[] key) {
            return new Upload(
                    millis, account, BlobId.of(Arrays.copyOfRange(key, key.length - BlobId.BYTES, key.length)));
        }

        byte[] key() {
            return Keys.upload(millis, account, blob);
        }
    }

    static OperationResult keep(WriteSet writes, Command.Upload command, long now) {
        MailReads reads = writes.reads();
        StoredAccount account = reads.account(command.account())
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "there is no account " + command.account()));
        long octets = command.content().octets();
        if (account.storage().refuses(octets)) {
            throw new Refusal(Reason.OVER_QUOTA, "the upload would exceed the account's quota");
        }
        Upload upload = new Upload(now, account.id(), command.content().blob());
        find(writes, upload.account, upload.blob).ifPresent(before -> remove(writes, before));
        boolean isCounted = writes.hasFormat(LogFormats.BOUNDED_WORK);
        if (isCounted) {
            long quota = account.storage().quota();
            if (quota > 0 && !makeRoom(writes, account.id(), reads.uploaded(account.id()) + octets - quota)) {
                throw new Refusal(
                        Reason.OVER_QUOTA,
                        "the uploads of the last hour would exceed the account's quota of " + quota
                                + " octets together: try again later");
            }
            count(writes, account.id(), octets);
        }
        if (writes.hasFormat(LogFormats.LEFTOVERS_GO)) {
            enqueue(writes, upload, octets);
        }
        BlobUses.store(writes, command.content(), account.id(), 0);
        writes.put(Table.BLOB_USES, Keys.blobUse(upload.blob, account.id(), 0), Keys.number(now));
        writes.put(Table.UPLOADS, upload.key(), isCounted ? Keys.number(octets) : new byte[0]);
        return new OperationResult.Done();
    }

    /** Notes an upload among those that may give way. Empty ones are left out, because deleting them makes no room. */
    private static void enqueue(WriteSet writes, Upload upload, long octets) {
        if (octets == 0) {
            return;
        }
        byte[] begin = writes.get(Table.META, Keys.uploads(upload.account));
        if (begin == null || upload.millis < Keys.number(begin)) {
            writes.put(Table.META, Keys.uploads(upload.account), Keys.number(upload.millis));
        }
        writes.put(Table.META, Keys.uploads(upload.account, upload.millis, upload.blob), Keys.number(octets));
    }

    /**
     * Deletes the oldest uploads until {@code excess} octets are free, or none if that cannot be reached; returns whether there is room. The scan begins where
     * the last one ended, because RocksDB goes past each row that was deleted lately. Older formats have enqueued nothing.
     */
    private static boolean makeRoom(WriteSet writes, AccountId account, long excess) {
        byte[] prefix = Keys.uploads(account);
        byte[] begin = writes.get(Table.META, prefix);
        if (excess <= 0 || begin == null) {
            return excess <= 0;
        }
        List<Upload> oldest = new ArrayList<>();
        long[] freed = {0};
        writes.scan(Table.META, Keys.uploads(account, Keys.number(begin)), Keys.after(prefix), (key, octets) -> {
            oldest.add(Upload.of(ByteBuffer.wrap(key).getLong(prefix.length), account, key));
            freed[0] += Keys.number(octets);
            return freed[0] < excess && oldest.size() < MOST_DELETED;
        });
        if (freed[0] < excess) {
            return false;
        }
        writes.put(Table.META, prefix, Keys.number(oldest.getLast().millis));
        delete(writes, oldest);
        return true;
    }

    /** Forgets some uploads that came before {@code millis} or after {@code now}; whether there may be more. */
    static boolean forget(WriteSet writes, long millis, long now) {
        List<Upload> due = DueRows.UPLOADS.next(writes, millis, now, (key, _) -> {
            ByteBuffer parts = ByteBuffer.wrap(key);
            return Upload.of(parts.getLong(), new AccountId(parts.getLong()), key);
        });
        delete(writes, due);
        return due.size() == DueRows.MOST;
    }

    /** Notes that a blob became a message. If it was uploaded, the account's quota counts it from now on, in place of the uploads. */
    static void imported(WriteSet writes, AccountId account, BlobId blob) {
        find(writes, account, blob).ifPresent(upload -> uncount(writes, upload));
    }

    private static Optional<Upload> find(WriteSet writes, AccountId account, BlobId blob) {
        return writes.find(Table.BLOB_USES, Keys.blobUse(blob, account, 0))
                .map(millis -> new Upload(Keys.number(millis), account, blob));
    }

    /** Removes uploads, and the bytes that nothing else names. */
    private static void delete(WriteSet writes, List<Upload> uploads) {
        for (Upload upload : uploads) {
            remove(writes, upload);
            BlobUses.forget(writes, upload.blob, upload.account, 0);
        }
        uploads.stream().map(Upload::blob).distinct().forEach(blob -> BlobUses.dropIfUnused(writes, blob));
    }

    private static void remove(WriteSet writes, Upload upload) {
        uncount(writes, upload);
        writes.delete(Table.UPLOADS, upload.key());
    }

    /** The row of an upload holds its octets while it is counted. Older formats count none, so nothing is written for them. */
    private static void uncount(WriteSet writes, Upload upload) {
        byte[] octets = writes.get(Table.UPLOADS, upload.key());
        if (octets != null && octets.length > 0) {
            count(writes, upload.account, -Keys.number(octets));
            writes.put(Table.UPLOADS, upload.key(), new byte[0]);
            writes.delete(Table.META, Keys.uploads(upload.account, upload.millis, upload.blob));
        }
    }

    private static void count(WriteSet writes, AccountId account, long more) {
        long octets = writes.reads().uploaded(account) + more;
        if (octets == 0) {
            writes.delete(Table.META, Keys.uploaded(account));
            writes.delete(Table.META, Keys.uploads(account));
        } else {
            writes.put(Table.META, Keys.uploaded(account), Keys.number(octets));
        }
    }
}
