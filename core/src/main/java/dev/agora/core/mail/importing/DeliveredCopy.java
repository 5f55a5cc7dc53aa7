package dev.agora.core.mail.importing;

import dev.agora.core.mail.Spool;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.Sha256;
import dev.agora.core.store.row.StoredEmail;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message as a delivery has stored it, if it came that way. A delivery keeps its three lines apart from the blob, and an export writes both into one file.
 *
 * @param trace those lines, a character for each octet
 * @param blob the digest of what lies below them
 */
record DeliveredCopy(String trace, BlobId blob) {
    private static final Pattern TRACE =
            Pattern.compile("Return-Path: .*\nDelivered-To: .*\nReceived: .*\n(?![ \t])", Pattern.UNIX_LINES);
    private static final int PIECE_BYTES = 16 * 1024;

    /** Empty when the message does not begin with such lines. */
    static Optional<DeliveredCopy> of(Spool message) throws IOException {
        if (!message.startsWith("Return-Path: ")) {
            return Optional.empty();
        }
        Slice bytes = Slice.of(message.read());
        Matcher trace = TRACE.matcher(bytes.first(PIECE_BYTES).toString());
        if (!trace.lookingAt()) {
            return Optional.empty();
        }
        MessageDigest digest = Sha256.begin();
        for (int at = trace.end(); at < bytes.size(); at += PIECE_BYTES) {
            digest.update(bytes.toByteArray(at, Math.min(PIECE_BYTES, bytes.size() - at)));
        }
        return Optional.of(new DeliveredCopy(trace.group(), BlobId.of(digest.digest())));
    }

    /** Whether a stored message with this blob has these lines too. */
    boolean is(StoredEmail email) {
        return trace.equals(Slice.of(email.content().header()).toString());
    }
}
