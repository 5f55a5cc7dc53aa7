package dev.agora.core.wire.jmap.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agora.core.mail.Spool;
import dev.agora.core.mime.Slice;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.header.HeaderForm;
import dev.agora.core.wire.jmap.header.HeaderProperty;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A message that a client writes as JSON, all rules of RFC 8621 §4.6 kept. Immutable. */
public final class Draft {
    private static final Set<String> BODY =
            Set.of("bodyStructure", "textBody", "htmlBody", "attachments", "bodyValues");
    private static final int MOST_FIELD_LETTERS = 1 << 20;
    private static final HeaderProperty DATE = new HeaderProperty("sentAt", "Date", HeaderForm.DATE, false);
    private static final Map<String, HeaderProperty> CONVENIENT = Map.ofEntries(
            header("messageId", "Message-ID", HeaderForm.MESSAGE_IDS),
            header("inReplyTo", "In-Reply-To", HeaderForm.MESSAGE_IDS),
            header("references", "References", HeaderForm.MESSAGE_IDS),
            header("sender", "Sender", HeaderForm.ADDRESSES),
            header("from", "From", HeaderForm.ADDRESSES),
            header("to", "To", HeaderForm.ADDRESSES),
            header("cc", "Cc", HeaderForm.ADDRESSES),
            header("bcc", "Bcc", HeaderForm.ADDRESSES),
            header("replyTo", "Reply-To", HeaderForm.ADDRESSES),
            header("subject", "Subject", HeaderForm.TEXT),
            Map.entry(DATE.property(), DATE));

    private final String fields;
    private final Set<String> names;
    private final DraftPart body;

    private Draft(String fields, Set<String> names, DraftPart body) {
        this.fields = fields;
        this.names = names;
        this.body = body;
    }

    private static Map.Entry<String, HeaderProperty> header(String property, String name, HeaderForm form) {
        return Map.entry(property, new HeaderProperty(property, name, form, false));
    }

    /**
     * Reads the properties that make a message; {@code blobs} gives the bytes behind a blob id.
     *
     * @throws MethodError when a property is wrong, a blob does not exist, or the parts have more than {@code mostOctets}
     */
    public static Draft of(ObjectNode email, Function<String, Optional<Slice>> blobs, long mostOctets) {
        if (fieldLetters(Json.object().<ObjectNode>setAll(email).without("bodyValues")) > MOST_FIELD_LETTERS) {
            throw new MethodError("tooLarge", "all header fields have at most " + MOST_FIELD_LETTERS + " characters");
        }
        StringBuilder fields = new StringBuilder();
        Set<String> names = new HashSet<>();
        for (Map.Entry<String, JsonNode> property : email.properties()) {
            String name = property.getKey();
            if (BODY.contains(name)) {
                continue;
            }
            HeaderProperty header = Optional.ofNullable(CONVENIENT.get(name))
                    .or(() -> HeaderProperty.ofNew(name))
                    .orElseThrow(() -> MethodError.notSettable(name));
            String field = LinearText.lower(header.name());
            String lines = header.lines(property.getValue());
            if (field.startsWith("content-") || (!lines.isEmpty() && !names.add(field))) {
                throw MethodError.invalidProperties(
                        field.startsWith("content-")
                                ? "fields of the content belong to its parts"
                                : "the field " + header.name() + " is given twice",
                        name);
            }
            fields.append(lines);
        }
        DraftPart body = new DraftBody(email, blobs, mostOctets).read();
        // The fields of the outermost part are those of the message too.
        Set<String> inner = body.fields()
                .lines()
                .filter(line -> !line.startsWith("\t") && !line.startsWith(" "))
                .map(line -> LinearText.lower(line.split(":", 2)[0]))
                .collect(Collectors.toSet());
        for (String field : inner) {
            if (!names.add(field)) {
                throw MethodError.invalidProperties(
                        "the message and its part have the field " + field, "bodyStructure");
            }
        }
        return new Draft(fields.toString(), names, body);
    }

    /** About how long the fields of a message and its parts are before they are encoded. A name may be written once for each of its values. */
    private static long fieldLetters(JsonNode json) {
        long letters = json.isArray()
                ? json.valueStream().mapToLong(Draft::fieldLetters).sum()
                : json.asText().length();
        for (Map.Entry<String, JsonNode> property : json.properties()) {

            letters +=
                    (1L + property.getValue().size()) * property.getKey().length() + fieldLetters(property.getValue());
        }
        return letters;
    }

    /** Writes the message, with a date and an id where the client gave none; {@code domain} is the right side of that. */
    public void write(Spool target, Instant now, String domain, RandomSource random) {
        StringBuilder head = new StringBuilder(fields);
        if (!names.contains("date")) {
            head.append(DATE.lines(new TextNode(Json.date(now))));
        }
        if (!names.contains("message-id")) {
            head.append("Message-ID: <")
                    .append(HexFormat.of().formatHex(random.bytes(16)))
                    .append('@')
                    .append(domain)
                    .append(">\r\n");
        }
        if (!names.contains("mime-version")) {
            head.append("MIME-Version: 1.0\r\n");
        }
        new DraftWriter(target, random).write(head.toString(), body);
    }
}
