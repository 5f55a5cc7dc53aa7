package dev.agora.core.store;

import dev.agora.core.model.BlobId;
import java.util.Optional;

/** Has other copies of the messages that a store keeps as rows: on other nodes, or in a backup. Safe for all threads; may block. */
@FunctionalInterface
public interface MessageCopies {
    /** Has none. */
    MessageCopies NONE = _ -> Optional.empty();

    /** The bytes that have this digest; empty when no sound copy is in reach. */
    Optional<byte[]> find(BlobId blob);
}
