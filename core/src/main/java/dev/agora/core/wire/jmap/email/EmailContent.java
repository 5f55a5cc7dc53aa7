package dev.agora.core.wire.jmap.email;

import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.mime.Summary;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the content of a message, from its summary where possible, so that listing mail reads no message body. Confined
 * to its call.
 */
final class EmailContent {
    private final String blobId;
    private final Supplier<MessageBytes> source;

    /** Null for a message that is not stored. A list decodes only what it shows. */
    private final @Nullable EncodedSummary stored;

    private @Nullable MessageBytes bytes;
    private @Nullable Summary summary;
    private @Nullable Envelope envelope;
    private @Nullable MimePart message;
    private @Nullable MessageParts parts;
    private @Nullable List<HeaderField> fields;

    /** @param source gives the message when it is needed; may throw what the caller understands */
    EmailContent(String blobId, Optional<EncodedSummary> summary, Supplier<MessageBytes> source) {
        this.blobId = blobId;
        this.stored = summary.orElse(null);
        this.source = source;
    }

    /** Id of the blob that is the message. */
    String blobId() {
        return blobId;
    }

    private Summary summary() {
        if (summary == null) {
            summary = stored != null ? stored.decode() : Summary.of(bytes());
        }
        return summary;
    }

    /** The message's bytes, taken apart. */
    MimePart message() {
        if (message == null) {
            Optional<PartStructure> structure = stored == null && summary == null
                    ? Optional.empty()
                    : summary().structure();
            MessageBytes all = bytes();
            message = structure.map(parts -> new MimePart(all, parts)).orElseGet(() -> MimePart.of(all));
        }
        return message;
    }

    Envelope envelope() {
        if (envelope == null) {
            envelope = stored != null && stored.isWhole() ? stored.envelope() : Envelope.of(HeaderBlock.of(bytes()));
        }
        return envelope;
    }

    /** The ids of the References field; empty when the summary may lack some. */
    Optional<List<String>> references() {
        return Optional.of(summary()).filter(Summary::hasAllReferences).map(Summary::references);
    }

    String preview() {
        return stored != null ? stored.preview() : summary().preview();
    }

    boolean hasAttachment() {
        return stored != null ? stored.hasAttachment() : summary().hasAttachment();
    }

    MessageParts parts() {
        if (parts == null) {
            parts = new MessageParts(
                    summary().structure().orElseGet(() -> message().structure()));
        }
        return parts;
    }

    /** All header fields of the message. */
    List<HeaderField> fields() {
        if (fields == null) {
            fields = HeaderBlock.of(Optional.ofNullable(stored)
                            .flatMap(EncodedSummary::header)
                            .orElseGet(this::bytes))
                    .fields();
        }
        return fields;
    }

    /** Header fields of the message, among them all of this name. */
    List<HeaderField> fields(String name) {
        return fields != null || stored == null || stored.hasHeader()
                ? fields()
                : stored.fields(name)
                        .map(listed -> HeaderBlock.of(listed).fields())
                        .orElseGet(this::fields);
    }

    /** A part over the message's bytes. */
    MimePart read(MessageParts.Part part) {
        return part.number() == 1 ? message() : new MimePart(bytes(), part.structure());
    }

    private MessageBytes bytes() {
        if (bytes == null) {
            bytes = source.get();
        }
        return bytes;
    }
}
