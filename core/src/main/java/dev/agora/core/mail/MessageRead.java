package dev.agora.core.mail;

import dev.agora.core.mime.MessageBytes;
import java.util.Optional;

/** The result of reading a message. */
public sealed interface MessageRead {
    /**
     * The message's bytes as received, with the header lines added at delivery.
     *
     * @param isDamaged whether they come from a file that differs from what was received, because no node has a better one
     */
    record Found(MessageBytes bytes, boolean isDamaged) implements MessageRead {}

    /** There is no such message any more. */
    record Gone() implements MessageRead {}

    /** The message exists, and no node gave its bytes in time. */
    record Unavailable(String text) implements MessageRead {
        static final Unavailable DAMAGED =
                new Unavailable("the message is damaged on the disk, and no node gave a sound copy");
    }

    /** Its bytes; empty when they are not to be had. */
    default Optional<MessageBytes> found() {
        return this instanceof Found(MessageBytes bytes, var _) ? Optional.of(bytes) : Optional.empty();
    }

    /** Refuses damaged bytes. Their owner may be shown them, but a copy would pass for sound, and no repair would reach it. */
    default MessageRead intact() {
        return this instanceof Found found && found.isDamaged ? Unavailable.DAMAGED : this;
    }
}
