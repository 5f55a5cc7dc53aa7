package dev.agora.core.wire.jmap.draft;

import dev.agora.core.mime.Slice;
import java.util.List;

/** A part of a message that a client writes. */
sealed interface DraftPart {
    /** Its header fields with their line ends, but for the transfer encoding. Content-Type is the last one, and lacks the boundary. */
    String fields();

    /** Text. */
    record Text(String fields, String value) implements DraftPart {}

    /** Bytes that the client uploaded or has in another message; {@code isMessage} when they are a message themselves. */
    record Stored(String fields, Slice bytes, boolean isMessage) implements DraftPart {}

    /** Parts in a multipart. */
    record Multipart(String fields, List<DraftPart> parts) implements DraftPart {}
}
