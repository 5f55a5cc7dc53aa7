package dev.agora.core.search;

import dev.agora.core.mime.MessageBytes;
import dev.agora.core.store.row.StoredEmail;
import java.util.Optional;

/** Gives the bytes of messages. May wait while they are fetched from another node. */
@FunctionalInterface
public interface MessageSource {
    /** The bytes of a message; empty when it is gone, or no node gave sound ones. */
    Optional<MessageBytes> read(StoredEmail email);
}
