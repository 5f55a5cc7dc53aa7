package dev.agora.core.mime;

import dev.agora.core.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/** Makes the keys by which messages find their thread. They are stored: the same ids and subject give the same keys for ever. Pure. */
final class ThreadKeys {
    private static final int MOST = 16;
    private static final int BYTES = 16;

    private ThreadKeys() {}

    static List<byte[]> of(Envelope whole, List<String> references) {
        // Cut first, so that a message with a large summary finds those with a small one.
        Envelope envelope = whole.cut();
        SequencedSet<String> ids = new LinkedHashSet<>(ids(envelope.messageId()));
        ids.addAll(ids(envelope.inReplyTo()));
        // The nearest first: of a long talk the last ones count.
        ids.addAll(references.reversed());
        String subject = BaseSubject.of(DecodedText.ofHeader(envelope.subject().orElse("")))
                .text()
                .replace(" ", "");
        return ids.stream().limit(MOST).map(id -> key(id, subject)).toList();
    }

    private static List<String> ids(Optional<String> field) {
        return MessageIds.of(field.orElse(""));
    }

    private static byte[] key(String id, String subject) {
        MessageDigest digest = Sha256.begin();
        digest.update(id.getBytes(StandardCharsets.ISO_8859_1));
        digest.update((byte) 0);
        digest.update(subject.getBytes(StandardCharsets.UTF_8));
        return Arrays.copyOf(digest.digest(), BYTES);
    }
}
