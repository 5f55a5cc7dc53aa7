package dev.agora.core.wire.imap.content;

import dev.agora.core.mime.EncodedSummary;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.ListedFields;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.mime.Preview;
import dev.agora.core.mime.Slice;
import dev.agora.core.wire.imap.command.Section;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives FETCH and SEARCH the content of a message. It answers from the summary where it can, and loads the bytes at
 * most once. Confined to one connection.
 */
public final class MessageContent {
    /** Up to so many names of fields, a list is quicker than a set. */
    private static final int FEW_NAMES = 64;

    private final @Nullable EncodedSummary summary;
    private final Supplier<MessageBytes> source;
    private @Nullable MessageBytes bytes;
    private @Nullable Envelope envelope;
    private @Nullable PartStructure structure;

    /** The part that was decoded last. A client may fetch it in pieces, and its decoder then goes on where it stopped. */
    private List<Integer> decodedPath = List.of();

    private Optional<Slice> decoded = Optional.empty();

    private MessageContent(@Nullable EncodedSummary summary, Supplier<MessageBytes> source) {
        this.summary = summary;
        this.source = source;
    }

    /** The content of a message that need not be loaded. */
    public static MessageContent of(MessageBytes message) {
        return new MessageContent(null, () -> message);
    }

    /** The content of a message by its summary. */
    public static MessageContent of(EncodedSummary summary, Supplier<MessageBytes> bytes) {
        return new MessageContent(summary, bytes);
    }

    /** The whole message as a part; needs its bytes. */
    public MimePart root() {
        return view(structure());
    }

    private MessageBytes message() {
        if (bytes == null) {
            bytes = source.get();
        }
        return bytes;
    }

    /** A header that has all its fields of this name. */
    HeaderBlock fields(String name) {
        return HeaderBlock.of(Optional.ofNullable(summary)
                .flatMap(stored -> stored.fields(name))
                .orElseGet(this::message));
    }

    private HeaderBlock listedFields() {
        return HeaderBlock.of(storedFields().orElseGet(this::message));
    }

    private HeaderBlock header() {
        return HeaderBlock.of(beginning());
    }

    /** The message at least up to its body. */
    private MessageBytes beginning() {
        return Optional.ofNullable(summary).flatMap(EncodedSummary::header).orElseGet(this::message);
    }

    /** The header fields that the summary has: all, or the {@link ListedFields}. Empty for a summary without any. */
    Optional<MessageBytes> storedFields() {
        return Optional.ofNullable(summary).flatMap(EncodedSummary::fields);
    }

    /** Its envelope. */
    public Envelope envelope() {
        if (envelope == null) {
            envelope = summary != null && summary.isWhole() ? summary.envelope() : Envelope.of(header());
        }
        return envelope;
    }

    /** The tree of its parts. */
    public PartStructure structure() {
        if (structure == null) {
            structure = Optional.ofNullable(summary)
                    .flatMap(EncodedSummary::structure)
                    .orElseGet(() -> MimePart.of(message()).structure());
        }
        return structure;
    }

    /** Its first words. */
    public String preview() {
        return summary != null ? summary.preview() : Preview.of(root());
    }

    /** The octets of a section; empty when the message has no such part (RFC 9051 §6.4.5.1). */
    public Optional<Slice> section(Section section) {
        if (section.part().isEmpty()) {
            return switch (section.text()) {
                case ALL -> Optional.of(Slice.of(message()));
                case HEADER_FIELDS -> Optional.of(select(section.areListed() ? listedFields() : header(), section));
                case HEADER_FIELDS_NOT -> Optional.of(select(header(), section));
                case HEADER -> Optional.of(new MimePart(beginning(), structure()).header());
                case TEXT, MIME -> ofMessage(structure(), section);
            };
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
            case HEADER_FIELDS, HEADER_FIELDS_NOT -> Optional.of(select(part.headerBlock(), section));
        };
    }

    private static Slice select(HeaderBlock header, Section section) {
        boolean areWanted = section.text() == Section.Text.HEADER_FIELDS;
        if (section.fields().size() > FEW_NAMES) {
            Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            names.addAll(section.fields());
            return header.fields(name -> names.contains(name) == areWanted);
        }
        return header.fields(name -> containsIgnoringCase(section.fields(), name) == areWanted);
    }

    private MimePart view(PartStructure part) {
        return new MimePart(message(), part);
    }

    private static boolean containsIgnoringCase(List<String> names, String name) {
        // No stream: this runs for each field of each message.
        for (String named : names) {
            if (named.equalsIgnoreCase(name)) {
                return true;
            }
        }
        return false;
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
