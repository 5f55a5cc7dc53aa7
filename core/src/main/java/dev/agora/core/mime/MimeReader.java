package dev.agora.core.mime;

import dev.agora.core.mime.PartStructure.Embedded;
import dev.agora.core.mime.PartStructure.Labels;
import dev.agora.core.mime.PartStructure.Place;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the tree of a message's parts: at most {@value #DEEPEST} deep and {@value #MOST_PARTS} parts, with headers of at most
 * {@value #MOST_HEADER_OCTETS} octets; what lies beyond is left unread in the part around it. Confined to its parse. Source: RFC 2046 §5.1.
 */
final class MimeReader {
    static final int DEEPEST = 32;
    static final int MOST_PARTS = 1000;
    private static final int MOST_HEADER_OCTETS = 4 << 20;
    /** Of all enclosed messages together. An address of two octets takes a hundred in memory. */
    private static final int MOST_ADDRESSES = 20_000;

    private static final int LONGEST_BOUNDARY = 256;

    private final MessageBytes bytes;
    private int parts;
    private int headerOctets;
    private int addresses;

    private MimeReader(MessageBytes bytes) {
        this.bytes = bytes;
    }

    static PartStructure read(MessageBytes message) {
        return new MimeReader(message).part(0, message.size(), MediaType.PLAIN, 0);
    }

    private PartStructure part(int start, int end, MediaType otherwise, int depth) {
        parts++;
        HeaderBlock header = HeaderBlock.at(bytes, start, end);
        headerOctets += Math.min(header.end() - start, HeaderBlock.MOST_OCTETS);
        MediaType type = header.value("Content-Type")
                .map(field -> MediaType.parse(field, otherwise))
                .orElse(otherwise);
        boolean mayNest = depth < DEEPEST && parts < MOST_PARTS && headerOctets < MOST_HEADER_OCTETS;
        if (type.isType("MULTIPART")) {
            List<PartStructure> children = mayNest ? children(header.end(), end, type, depth) : List.of();
            // A sender that forgot its boundaries still wrote something to be read.
            MediaType whole = mayNest ? MediaType.PLAIN : MediaType.OCTETS;
            return structure(start, header, end, children.isEmpty() ? whole : type, children);
        }
        if (type.isMessage() && mayNest && addresses < MOST_ADDRESSES) {
            Envelope envelope = Envelope.of(HeaderBlock.at(bytes, header.end(), end));
            addresses += envelope.participants().count();
            PartStructure inner = part(header.end(), end, MediaType.PLAIN, depth + 1);
            Labels labels = Labels.of(header);
            return new PartStructure(
                    new Place(start, header.end(), end),
                    (int) Lines.count(bytes, header.end(), end),
                    TransferEncoding.decodedOctets(labels.encoding(), Slice.of(bytes, header.end(), end)),
                    type,
                    labels,
                    List.of(),
                    Optional.of(new Embedded(envelope, inner)));
        }
        return structure(start, header, end, type.isMessage() ? MediaType.OCTETS : type, List.of());
    }

    private PartStructure structure(
            int start, HeaderBlock header, int end, MediaType type, List<PartStructure> children) {
        Labels labels = Labels.of(header);
        return new PartStructure(
                new Place(start, header.end(), end),
                type.isType("TEXT") ? (int) Lines.count(bytes, header.end(), end) : 0,
                children.isEmpty()
                        ? TransferEncoding.decodedOctets(labels.encoding(), Slice.of(bytes, header.end(), end))
                        : end - header.end(),
                type,
                labels,
                children,
                Optional.empty());
    }

    private List<PartStructure> children(int start, int end, MediaType type, int depth) {
        String boundary = type.parameter("boundary").stripTrailing();
        if (boundary.isEmpty() || boundary.length() > LONGEST_BOUNDARY) {
            return List.of();
        }
        byte[] delimiter = ("--" + boundary).getBytes(StandardCharsets.ISO_8859_1);
        MediaType otherwise = type.subtype().equalsIgnoreCase("DIGEST") ? MediaType.MESSAGE : MediaType.PLAIN;
        List<PartStructure> children = new ArrayList<>();
        int line = start;
        int partStart = -1;
        while (line < end) {
            int next = Lines.next(bytes, line, end);
            boolean isDelimiter = isDelimiter(line, next, delimiter);
            if (isDelimiter) {
                if (partStart >= 0) {
                    int partEnd = Lines.endBefore(bytes, line, partStart);
                    children.add(part(partStart, partEnd, otherwise, depth + 1));
                }
                partStart = next;
                if (isClosing(line + delimiter.length, next)) {
                    return children;
                }
                if (parts >= MOST_PARTS - 1 || headerOctets >= MOST_HEADER_OCTETS) {
                    break;
                }
            }
            line = next;
        }
        if (partStart >= 0) {
            children.add(part(partStart, end, otherwise, depth + 1));
        }
        return children;
    }

    private boolean isDelimiter(int line, int next, byte[] delimiter) {
        int at = line + delimiter.length;
        if (at > next) {
            return false;
        }
        for (int index = 0; index < delimiter.length; index++) {
            if (bytes.at(line + index) != delimiter[index]) {
                return false;
            }
        }
        return isBlank(isClosing(at, next) ? at + 2 : at, next);
    }

    private boolean isClosing(int at, int next) {
        return at + 1 < next && bytes.at(at) == '-' && bytes.at(at + 1) == '-';
    }

    private boolean isBlank(int from, int next) {
        for (int at = from; at < next; at++) {
            if (bytes.at(at) != ' ' && bytes.at(at) != '\t' && bytes.at(at) != '\r' && bytes.at(at) != '\n') {
                return false;
            }
        }
        return true;
    }
}
