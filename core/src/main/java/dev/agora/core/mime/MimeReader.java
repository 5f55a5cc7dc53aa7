package dev.agora.core.mime;

import dev.agora.core.mime.PartStructure.Embedded;
import dev.agora.core.mime.PartStructure.Labels;
import dev.agora.core.mime.PartStructure.Place;
import dev.agora.core.runtime.Turns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tree of a message's parts in one pass: at most {@value #DEEPEST} deep and {@value #MOST_PARTS} parts, with headers of at most
 * {@value #MOST_HEADER_OCTETS} octets; what lies beyond is left unread in the part around it. Confined to its parse. Source: RFC 2046 §5.1.
 */
final class MimeReader {
    static final int DEEPEST = 32;
    static final int MOST_PARTS = 1000;
    private static final int MOST_HEADER_OCTETS = 4 << 20;
    /** What a parameter takes in memory beside its text. */
    private static final int PARAMETER_OCTETS = 150;
    /** Of all enclosed messages together. An address of two octets takes a hundred in memory. */
    private static final int MOST_ADDRESSES = 20_000;

    /** Up to this size, parsing does not wait for a place among the computations. */
    static final int QUICK_OCTETS = 256 * 1024;

    private static final int LONGEST_BOUNDARY = 256;

    private static final String DASHES = "--";
    private static final int NONE = -1;

    private final MessageBytes bytes;
    /** The same bytes, for what is done with each line. */
    private final Window window;
    /** Of the multiparts around the line, the outermost first. */
    private final List<String> boundaries = new ArrayList<>();
    /** How often each boundary is among them. Millions of lines may look like one. */
    private final Map<String, Integer> open = new HashMap<>();

    /** Where the current part of each of them begins. */
    private final int[] partStarts = new int[DEEPEST];

    /** Where the line begins that is to be read now. */
    private int line;

    /** Where the line's text ends, before its blanks; {@link #NONE} until it is needed. Each multipart that the line closes asks, and it may have megabytes of blanks. */
    private int textEnd = NONE;

    private int linesPassed;
    private int parts;
    private int headerOctets;
    private int addresses;

    /** Whether the line lies in an encoded message. Each of those costs a pass over its body, so they do not nest. */
    private boolean isInEncoded;

    /** A line that ends a part of the multipart at that index of {@link #boundaries}. */
    private record Delimiter(int level, boolean isClosing) {}

    private MimeReader(MessageBytes bytes) {
        this.bytes = bytes;
        this.window = new Window(Slice.of(bytes));
    }

    static PartStructure read(MessageBytes message) {
        MimeReader reader = new MimeReader(message);
        Supplier<PartStructure> parse = () -> reader.part(reader.header(), MediaType.PLAIN, 0);
        return message.size() <= QUICK_OCTETS ? parse.get() : Turns.whole(parse);
    }

    /** Reads to the beginning of the body. */
    private HeaderBlock header() {
        int start = line;
        boolean isEnded = false;
        while (!isEnded && isInPart()) {
            int passed = line;
            pass();
            isEnded = Lines.isEmpty(bytes, passed, line);
        }
        return HeaderBlock.at(bytes, start, line);
    }

    /** Reads the body behind a header, to a delimiter of a multipart around it or to the end of the message. */
    private PartStructure part(HeaderBlock header, MediaType otherwise, int depth) {
        parts++;
        // Each open multipart has one more part when the budget is spent. Its header is not read.
        boolean isRead = headerOctets < MOST_HEADER_OCTETS;
        HeaderBlock fields = isRead ? header : HeaderBlock.at(bytes, header.end(), header.end());
        // A message in Base64 looks like a long header without a field, and nothing of that is kept.
        boolean isBase64 = isInEncoded && fields.firstNameBut(String::isEmpty).isEmpty();
        headerOctets += isBase64 ? 0 : Math.min(header.end() - header.start(), HeaderBlock.MOST_OCTETS);
        int linesBefore = linesPassed;
        MediaType type = fields.value("Content-Type")
                .map(field -> MediaType.parse(field, otherwise))
                .orElse(isRead ? otherwise : MediaType.OCTETS);
        boolean mayNest = depth < DEEPEST && parts < MOST_PARTS && headerOctets < MOST_HEADER_OCTETS;
        Labels labels = Labels.of(fields);
        headerOctets += parameterOctets(type.parameters())
                + labels.disposition().map(MimeReader::parameterOctets).orElse(0);
        boolean isEncoded = TransferEncoding.changesOctets(labels.encoding());
        List<PartStructure> children = List.of();
        Optional<Embedded> embedded = Optional.empty();
        if (type.isType("MULTIPART") && mayNest) {
            children = children(type, depth);
            // A sender that forgot its boundaries still wrote something to be read.
            type = children.isEmpty() ? MediaType.PLAIN : type;
        } else if (type.isMessage() && mayNest && addresses < MOST_ADDRESSES && !(isEncoded && isInEncoded)) {
            embedded = Optional.of(embedded(depth, isEncoded));
        } else if (type.isType("MULTIPART") || type.isMessage()) {
            type = MediaType.OCTETS;
        }
        Place place = passRest(header);
        Slice body = Slice.of(bytes, place.headerEnd(), place.bodyEnd());

        return new PartStructure(
                place,
                type.isType("TEXT") || type.isMessage() ? lines(place, linesBefore) : 0,
                children.isEmpty() ? TransferEncoding.decodedOctets(labels.encoding(), body) : body.size(),
                type,
                labels,
                children,
                embedded);
    }

    private static int parameterOctets(FieldValue field) {
        return PARAMETER_OCTETS * field.parameters().size();
    }

    private Embedded embedded(int depth, boolean isEncoded) {
        HeaderBlock header = header();
        Envelope envelope = Envelope.of(header);
        addresses += envelope.participants().count();
        boolean wasInEncoded = isInEncoded;
        isInEncoded |= isEncoded;
        PartStructure structure = part(header, MediaType.PLAIN, depth + 1);
        isInEncoded = wasInEncoded;
        return new Embedded(envelope, structure);
    }

    private List<PartStructure> children(MediaType type, int depth) {
        String boundary = type.parameter("boundary").stripTrailing();
        if (boundary.isEmpty() || boundary.length() > LONGEST_BOUNDARY) {
            return List.of();
        }
        MediaType otherwise = type.subtype().equalsIgnoreCase("DIGEST") ? MediaType.MESSAGE : MediaType.PLAIN;
        List<PartStructure> children = new ArrayList<>();
        int level = boundaries.size();
        boundaries.add(boundary);
        open.merge(boundary, 1, Integer::sum);
        passText();
        while (new Delimiter(level, false).equals(delimiter())) {
            pass();
            partStarts[level] = line;
            if (parts >= MOST_PARTS - 1 || headerOctets >= MOST_HEADER_OCTETS) {
                close();
                children.add(part(header(), otherwise, depth + 1));
                return children;
            }
            children.add(part(header(), otherwise, depth + 1));
        }
        if (!children.isEmpty() && new Delimiter(level, true).equals(delimiter())) {
            pass();
        }
        close();
        return children;
    }

    private void close() {
        open.computeIfPresent(boundaries.removeLast(), (_, count) -> count == 1 ? null : count - 1);
    }

    private int levelOf(String boundary) {
        return open.containsKey(boundary) ? boundaries.lastIndexOf(boundary) : NONE;
    }

    /** Passes what is left of a part. The line end before a delimiter belongs to the delimiter. */
    private Place passRest(HeaderBlock header) {
        passText();
        Delimiter delimiter = delimiter();
        int end = delimiter == null ? line : Lines.endBefore(bytes, line, partStarts[delimiter.level]);
        return new Place(Math.min(header.start(), end), Math.min(header.end(), end), end);
    }

    /** The lines of the body just passed; an unfinished last one counts. */
    private int lines(Place place, int linesBefore) {
        int end = place.bodyEnd();
        if (end == place.headerEnd()) {
            return 0;
        }
        boolean isLastEmpty = end < line && bytes.at(end - 1) == '\n';
        return linesPassed - linesBefore - (isLastEmpty ? 1 : 0);
    }

    private void passText() {
        while (isInPart()) {
            pass();
        }
    }

    private void pass() {
        line = Math.min(window.indexOf((byte) '\n', line) + 1, bytes.size());
        linesPassed++;
        textEnd = NONE;
    }

    private boolean isInPart() {
        return line < bytes.size() && delimiter() == null;
    }

    /** The delimiter that the line is; null when it is none. Of two multiparts with one boundary, the inner one has it until it is closed. */
    private @Nullable Delimiter delimiter() {
        int from = line + DASHES.length();
        if (from > bytes.size() || window.at(line) != '-' || window.at(line + 1) != '-') {
            return null;
        }
        int to = textEnd == NONE ? window.indexOf((byte) '\n', from) : textEnd;
        while (to > from && " \t\r\n".indexOf(bytes.at(to - 1)) >= 0) {
            to--;
        }
        textEnd = to;
        if (to - from > LONGEST_BOUNDARY + DASHES.length()) {
            return null;
        }
        String text = Slice.of(bytes, from, to).toString();
        int parted = levelOf(text);
        int closed = text.endsWith(DASHES) ? levelOf(text.substring(0, text.length() - DASHES.length())) : NONE;
        int level = Math.max(parted, closed);
        return level == NONE ? null : new Delimiter(level, level == closed);
    }
}
