package dev.agora.core.wire.imap.content;

import dev.agora.core.mail.index.ThreadIndex;
import dev.agora.core.model.Sha256;
import dev.agora.core.model.Uid;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;

/**
 * Puts 64 bits in the place of message-ids and subjects, which {@link Threading} compares only for equality. The chance that two of a million
 * texts get the same bits is one in 30 million. Confined to one command.
 */
public final class Fingerprints {
    /** Of the empty text. */
    static final long NONE = 0;

    private final MessageDigest digest = Sha256.begin();
    private final byte[] salt;

    /** The salt must be random, so that no sender can choose ids that crowd in a hash table. */
    public Fingerprints(long salt) {
        this.salt = ByteBuffer.allocate(Long.BYTES).putLong(salt).array();
    }

    /** Those of a message. */
    public ThreadIndex.Entry of(Uid uid, SortFields fields) {
        return new ThreadIndex.Entry(
                uid,
                fields.sent().toEpochMilli(),
                of(fields.subject()),
                fields.isReply(),
                of(fields.messageId()),
                fields.references().stream().mapToLong(this::of).toArray());
    }

    private long of(String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        digest.update(salt);
        return ByteBuffer.wrap(digest.digest(text.getBytes(StandardCharsets.UTF_8)))
                .getLong();
    }
}
