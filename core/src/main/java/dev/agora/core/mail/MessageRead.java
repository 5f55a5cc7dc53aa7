package dev.agora.core.mail;

import dev.agora.core.mime.MessageBytes;
import java.util.Optional;

/** The result of reading a message. */
public sealed interface MessageRead {
    /** The message's bytes as received, with the header lines added at delivery. */
    record Found(MessageBytes bytes) implements MessageRead {}

    /** There is no such message any more. */
    record Gone() implements MessageRead {}

    /** The message exists, and no node gave its bytes in time. */
    record Unavailable(String text) implements MessageRead {}

    /** Its bytes; empty when they are not to be had. */
    default Optional<MessageBytes> found() {
        return this instanceof Found(MessageBytes bytes) ? Optional.of(bytes) : Optional.empty();
    }
}
