package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.store.command.Body;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.LargeBlob;
import dev.agora.core.store.row.Table;

/** Stores each content once and records which messages refer to it. The bytes go with the last reference. */
final class BlobUses {
    private BlobUses() {}

    /** Stores a body for a message, or for an upload when that is 0. Looking whether it is there already would cost more than to write it again. */
    static void store(WriteSet writes, Body body, AccountId account, long email) {
        byte[] blob = Keys.blob(body.blob());
        switch (body) {
            case Body.Inline inline -> writes.put(Table.BLOBS, blob, inline.bytes());
            case Body.Stored stored ->
                writes.put(Table.LARGE_BLOBS, blob, new LargeBlob(stored.blob(), stored.octets()).encode());
        }
        retain(writes, body.blob(), account, email);
    }

    /** Notes one more message that names a stored blob. */
    static void retain(WriteSet writes, BlobId blob, AccountId account, long email) {
        writes.put(Table.BLOB_USES, Keys.blobUse(blob, account, email), new byte[0]);
    }

    /** A message or an upload names a blob no more. The bytes stay until {@link #dropIfUnused}. */
    static void forget(WriteSet writes, BlobId blob, AccountId account, long email) {
        writes.delete(Table.BLOB_USES, Keys.blobUse(blob, account, email));
    }

    /** Removes the bytes of a blob that nothing names. */
    static void dropIfUnused(WriteSet writes, BlobId blob) {
        if (writes.isEmpty(Table.BLOB_USES, Keys.blob(blob))) {
            writes.delete(Table.BLOBS, Keys.blob(blob));
            writes.delete(Table.LARGE_BLOBS, Keys.blob(blob));
        }
    }
}
