package dev.agora.core.mime;

import dev.agora.core.runtime.Turns;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A part of a message, the message itself among them: its structure over the message's bytes. Immutable. */
public final class MimePart {
    private final MessageBytes bytes;
    private final PartStructure structure;

    /** The part of that structure, which was read of these bytes. */
    public MimePart(MessageBytes bytes, PartStructure structure) {
        this.bytes = bytes;
        this.structure = structure;
    }

    /** A whole message, taken apart. */
    public static MimePart of(MessageBytes message) {
        return new MimePart(message, MimeReader.read(message));
    }

    /** What is known of it without the bytes. */
    public PartStructure structure() {
        return structure;
    }

    /** The parts of a multipart in order; empty for others. */
    public List<MimePart> children() {
        return structure.children().stream()
                .map(child -> new MimePart(bytes, child))
                .toList();
    }

    /** The message in a message/rfc822; empty for others. */
    public Optional<MimePart> embedded() {
        return structure.embedded().map(inner -> new MimePart(bytes, inner.structure()));
    }

    /** Its media type; a multipart in which no part is found is text/plain. */
    public MediaType type() {
        return structure.type();
    }

    /** The header with the empty line after it. */
    public Slice header() {
        return Slice.of(
                bytes, structure.place().headerStart(), structure.place().headerEnd());
    }

    /** The header's fields. */
    public HeaderBlock headerBlock() {
        return HeaderBlock.at(
                bytes, structure.place().headerStart(), structure.place().headerEnd());
    }

    /** The envelope of the message that this is. */
    public Envelope envelope() {
        return Envelope.of(headerBlock());
    }

    /** The body as it came. */
    public Slice body() {
        return Slice.of(bytes, structure.place().headerEnd(), structure.place().bodyEnd());
    }

    /** The body with its transfer encoding removed, a large one not in memory; empty when that is unknown. */
    public Optional<Slice> decoded() {
        return isMultipart()
                ? Optional.of(body())
                : TransferEncoding.decodeAll(structure.labels().encoding(), body(), decodedOctets());
    }

    /** Earlier versions stored the encoded size of an enclosed message, and their summaries stay (ADR 68). */
    private int decodedOctets() {
        String encoding = structure.labels().encoding();
        if (structure.embedded().isEmpty()) {
            return structure.decodedOctets();
        }
        // Megabytes of soft line breaks decode to nothing, so no limit on sizes bounds this work.
        return TransferEncoding.changesOctets(encoding)
                ? Turns.whole(() -> TransferEncoding.decodedOctets(encoding, body()))
                : body().size();
    }

    /** The first {@code most} octets of the body with its transfer encoding removed; empty when that is unknown. */
    public Optional<Slice> decoded(int most) {
        return isMultipart()
                ? Optional.of(body().first(most))
                : TransferEncoding.decode(structure.labels().encoding(), body(), most);
    }

    /** Whether it has a file that is not encoded, and that is no lines of text. SMTP would change its CRs and LFs (RFC 2045 §2.9, RFC 3030 §3). */
    public boolean hasBinaryFile() {
        if (isMultipart() || structure.embedded().isPresent()) {
            return Stream.concat(children().stream(), embedded().stream()).anyMatch(MimePart::hasBinaryFile);
        }
        return structure.labels().encoding().equals("BINARY")
                && !type().isType("text")
                && !type().isType("message")
                && !isLines(new Window(body()));
    }

    private static boolean isLines(Window octets) {
        boolean isAfterCr = false;
        for (int at = 0; at < octets.size(); at++) {
            byte octet = octets.at(at);
            if (octet == 0 || (octet == '\n') != isAfterCr) {
                return false;
            }
            isAfterCr = octet == '\r';
        }
        return !isAfterCr;
    }

    /** A multipart is never encoded, whatever its header says (RFC 2045 §6.4). */
    private boolean isMultipart() {
        return !structure.children().isEmpty();
    }

    /** The first {@code most} octets of the body: decoded, or as they came when the encoding is unknown. */
    public Slice readable(int most) {
        return decoded(most).orElseGet(() -> body().first(most));
    }
}
