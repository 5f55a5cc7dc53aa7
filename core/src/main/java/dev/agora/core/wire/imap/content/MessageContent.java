package dev.agora.core.wire.imap.content;

import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.mime.Preview;
import dev.agora.core.mime.Slice;
import dev.agora.core.mime.Summary;
import dev.agora.core.wire.imap.command.Section;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives FETCH and SEARCH the content of a message. It answers from the summary where it can, and loads the bytes at
 * most once. Confined to one connection.
 */
public final class MessageContent {
    private final @Nullable Summary summary;
    private final Supplier<MessageBytes> source;
    private @Nullable MessageBytes bytes;
    private @Nullable MimePart root;

    /** The part that was decoded last. A client may fetch it in pieces, and its decoder then goes on where it stopped. */
    private List<Integer> decodedPath = List.of();

    private Optional<Slice> decoded = Optional.empty();

    private MessageContent(@Nullable Summary summary, Supplier<MessageBytes> source) {
        this.summary = summary;
        this.source = source;
    }

    /** The content of a message that need not be loaded. */
    public static MessageContent of(MessageBytes message) {
        return new MessageContent(null, () -> message);
    }

    /** The content of a message by its summary, which is shifted by what precedes it in this copy. */
    public static MessageContent of(Summary summary, Supplier<MessageBytes> bytes) {
        return new MessageContent(summary, bytes);
    }

    /** The whole message as a part; needs its bytes. */
    public MimePart root() {
        if (root == null) {
            root = summary == null
                    ? MimePart.of(message())
                    : summary.structure()
                            .map(structure -> new MimePart(message(), structure))
                            .orElseGet(() -> MimePart.of(message()));
        }
        return root;
    }

    private MessageBytes message() {
        if (bytes == null) {
            bytes = source.get();
        }
        return bytes;
    }

    /** Its envelope. */
    public Envelope envelope() {
        return summary != null && summary.isWhole() ? summary.envelope() : root().envelope();
    }

    /** The tree of its parts. */
    public PartStructure structure() {
        return summary != null && summary.isWhole() ? summary.structure().orElseThrow() : root().structure();
    }

    /** Its first words. */
    public String preview() {
        return summary != null ? summary.preview() : Preview.of(root());
    }

    /** The octets of a section; empty when the message has no such part (RFC 9051 §6.4.5.1). */
    public Optional<Slice> section(Section section) {
        if (section.part().isEmpty()) {
            return section.text() == Section.Text.ALL
                    ? Optional.of(Slice.of(message()))
                    : ofMessage(structure(), section);
        }
        Optional<PartStructure> part = part(section.part());
        return switch (section.text()) {
            case ALL -> part.map(found -> view(found).body());
            case MIME -> part.map(found -> view(found).header());
            case HEADER, HEADER_FIELDS, HEADER_FIELDS_NOT, TEXT ->
                part.flatMap(PartStructure::embedded).flatMap(inner -> ofMessage(inner.structure(), section));
        };
    }

    private Optional<Slice> ofMessage(PartStructure structure, Section section) {
        MimePart part = view(structure);
        return switch (section.text()) {
            case ALL, MIME -> Optional.empty();
            case HEADER -> Optional.of(part.header());
            case TEXT -> Optional.of(part.body());
            case HEADER_FIELDS ->
                Optional.of(part.headerBlock().fields(name -> containsIgnoringCase(section.fields(), name)));
            case HEADER_FIELDS_NOT ->
                Optional.of(part.headerBlock().fields(name -> !containsIgnoringCase(section.fields(), name)));
        };
    }

    private MimePart view(PartStructure part) {
        return new MimePart(message(), part);
    }

    private static boolean containsIgnoringCase(List<String> names, String name) {
        return names.stream().anyMatch(name::equalsIgnoreCase);
    }

    /** Whether a part can be had without its transfer encoding, or is not there; if not: NO [UNKNOWN-CTE] (RFC 3516 §4.3). */
    public boolean isDecodable(List<Integer> path) {
        return path.isEmpty() || part(path).map(PartStructure::isDecodable).orElse(true);
    }

    /** The octets of a part that is decodable without its transfer encoding; of the message as it is when no part is named (RFC 3516). */
    public Optional<Slice> binary(List<Integer> path) {
        if (path.isEmpty()) {
            return Optional.of(Slice.of(message()));
        }
        if (!path.equals(decodedPath)) {
            decoded = part(path).flatMap(part -> view(part).decoded());
            decodedPath = path;
        }
        return decoded;
    }

    /** Number of octets that {@link #binary} gives; 0 when there is no such part. */
    public int binaryOctets(List<Integer> path) {
        return path.isEmpty()
                ? structure().place().bodyEnd()
                : part(path).map(PartStructure::decodedOctets).orElse(0);
    }

    /** The part with that number; a message that is no multipart has one, its body. */
    private Optional<PartStructure> part(List<Integer> path) {
        PartStructure part = structure();
        boolean isMessage = true;
        for (int number : path) {
            if (!isMessage && part.children().isEmpty()) {
                Optional<PartStructure.Embedded> inner = part.embedded();
                if (inner.isEmpty()) {
                    return Optional.empty();
                }
                part = inner.get().structure();
            }
            if (!part.children().isEmpty()) {
                if (number > part.children().size()) {
                    return Optional.empty();
                }
                part = part.children().get(number - 1);
            } else if (number != 1) {
                return Optional.empty();
            }
            isMessage = false;
        }
        return Optional.of(part);
    }
}
