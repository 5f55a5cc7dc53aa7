package dev.agora.core.wire.jmap.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mime.FieldValue;
import dev.agora.core.model.LinearText;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.header.HeaderProperty;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import org.apache.james.mime4j.codec.EncoderUtil;

/** Writes the header fields of one part (RFC 8621 §4.1.4). Confined to its draft. */
final class PartFields {
    private static final String CONTENT = "content-";
    private static final int LONGEST_PIECE = 60;

    private final StringBuilder lines = new StringBuilder();
    private final Set<String> names = new HashSet<>();
    private final ObjectNode part;

    /** The value of a Content-Type field that the client gives, or a type with parameters; the server adds parameters to it. */
    private String givenType = "";

    PartFields(ObjectNode part) {
        this.part = part;
    }

    /** The fields that the client gives as they are. */
    PartFields given() {
        for (Map.Entry<String, JsonNode> entry : part.properties()) {
            HeaderProperty.ofNew(entry.getKey()).ifPresent(header -> {
                String name = LinearText.lower(header.name());
                boolean isType = name.equals("content-type");
                if (name.equals("content-transfer-encoding") || (isType && header.isAll()) || !names.add(name)) {
                    throw MethodError.invalidProperties(
                            "a part has no such field, or has it twice: " + name, entry.getKey());
                }
                String line = header.lines(entry.getValue());
                if (isType) {
                    givenType = line.substring(line.indexOf(':') + 1).strip();
                } else {
                    lines.append(line);
                }
            });
        }
        String type = text("type", "");
        if (givenType.isEmpty() && type.contains(";")) { // As an upload answers it.
            givenType = matching("[ -~]{1,900}", type, "type");
        }
        return this;
    }

    /** The media type in small letters, by its property or its field; empty when the client names none. */
    String type() {
        String type = text("type", givenType);
        return LinearText.lower(type.equals(givenType) ? parsedType().value() : type);
    }

    private FieldValue parsedType() {
        return FieldValue.parse(givenType.replace("\r\n", ""));
    }

    /** All fields, Content-Type last; {@code charset} is empty where there is none, and {@code disposition} is a default. */
    String describing(String type, String charset, String disposition) {
        String shown = LinearText.lower(text("disposition", names.contains("content-disposition") ? "" : disposition));
        String name = text("name", "");
        if (!shown.isEmpty()) {
            add(
                    "Content-Disposition",
                    token(shown, "disposition") + (name.isEmpty() ? "" : parameter("filename", name)));
        }
        String id = text("cid", "");
        if (!id.isEmpty()) {
            add("Content-ID", "<" + withoutBrackets(id, "cid") + ">");
        }
        String location = text("location", "");
        if (!location.isEmpty()) {
            add("Content-Location", withoutBrackets(location, "location"));
        }
        JsonNode languages = part.path("language");
        if (languages.isArray() && !languages.isEmpty()) {
            add(
                    "Content-Language",
                    String.join(
                            ", ",
                            languages
                                    .valueStream()
                                    .map(language -> plain(language.asText(), "language"))
                                    .toList()));
        }
        return lines + "Content-Type: " + contentType(token(type, "type"), charset)
                + (shown.isEmpty() && !name.isEmpty() ? parameter("name", name) : "") + "\r\n";
    }

    private String contentType(String type, String charset) {
        FieldValue given = parsedType();
        String named = given.parameter("charset");
        boolean isSameCharset = named.isEmpty()
                || charset.isEmpty()
                || named.equalsIgnoreCase(charset)
                || (charset.equals("us-ascii") && named.equalsIgnoreCase("utf-8"));
        boolean fits = given.value().equalsIgnoreCase(type)
                && isSameCharset
                && given.parameter("boundary").isEmpty();
        if (!givenType.isEmpty() && !fits) {
            throw MethodError.invalidProperties(
                    "Content-Type names a boundary, or another type or charset than the part has", "type");
        }
        return (givenType.isEmpty() ? type : givenType)
                + (charset.isEmpty() || !named.isEmpty() ? "" : parameter("charset", charset));
    }

    private void add(String name, String value) {
        if (!names.add(LinearText.lower(name))) {
            String property = LinearText.lower(name.substring(CONTENT.length()));
            throw MethodError.invalidProperties("a part has the field " + name + " twice", property);
        }
        lines.append(name).append(": ").append(value).append("\r\n");
    }

    private String text(String property, String otherwise) {
        JsonNode value = part.path(property);
        if (value.isMissingNode() || value.isNull()) {
            return otherwise;
        }
        if (!value.isTextual()) {
            throw MethodError.invalidProperties("'" + property + "' must be a string", property);
        }
        return value.textValue().replaceAll("[\\x00-\\x1F\\x7F]+", " ").strip();
    }

    private static String token(String value, String property) {
        for (String half : value.split("/", 2)) {
            if (!EncoderUtil.isToken(half)) {
                throw MethodError.invalidProperties("'" + value + "' is no " + property, property);
            }
        }
        return value;
    }

    private static String plain(String value, String property) {
        return matching("[!-~&&[^<>]]+", value, property);
    }

    /** Received mail has blanks and umlauts there, and who forwards a part gives them back. */
    private static String withoutBrackets(String value, String property) {
        return matching("[^<>]+", value, property);
    }

    private static String matching(String form, String value, String property) {
        if (!value.matches(form)) {
            throw MethodError.invalidProperties("'" + value + "' is no " + property, property);
        }
        return value;
    }

    /** A parameter on a line of its own; one that is long, not US-ASCII or like an encoded word in pieces (RFC 2231). */
    private static String parameter(String name, String value) {
        boolean isPlain = value.length() <= LONGEST_PIECE
                && !value.contains("=?")
                && value.chars().allMatch(letter -> letter >= ' ' && letter < 0x7F);
        if (isPlain) {
            // Without quotes, some readers take these signs for those of RFC 2231, and lose the value.
            boolean isMisread = EncoderUtil.isToken(value) && (value.contains("'") || value.contains("*"));
            return ";\r\n\t"
                    + (isMisread ? name + "=\"" + value + '"' : EncoderUtil.encodeHeaderParameter(name, value));
        }
        StringBuilder pieces = new StringBuilder();
        StringBuilder piece = new StringBuilder("utf-8''");
        int count = 0;
        for (byte octet : value.getBytes(StandardCharsets.UTF_8)) {
            boolean isLetter = (octet >= '0' && octet <= '9')
                    || (octet >= 'A' && octet <= 'Z')
                    || (octet >= 'a' && octet <= 'z')
                    || octet == '.'
                    || octet == '-';
            piece.append(
                    isLetter
                            ? String.valueOf((char) octet)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(octet));
            if (piece.length() >= LONGEST_PIECE) {
                pieces.append(piece(name, count++, piece));
                piece.setLength(0);
            }
        }
        if (count == 0) {
            return ";\r\n\t" + name + "*=" + piece;
        }
        return piece.isEmpty()
                ? pieces.toString()
                : pieces.append(piece(name, count, piece)).toString();
    }

    private static String piece(String name, int number, CharSequence text) {
        return ";\r\n\t" + name + "*" + number + "*=" + text;
    }
}
