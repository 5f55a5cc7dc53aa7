package dev.agora.core.store;

import dev.agora.core.store.row.LargeBlob;

/**
 * Is told which large blobs this replica's rows refer to, so that missing files can be fetched. Called by the applying
 * thread: must not block.
 */
public interface BlobListener {
    /** An entry was applied after which a message names this blob. */
    default void named(LargeBlob blob) {}

    /** The whole state was replaced by a copy from elsewhere. */
    default void replaced() {}
}
