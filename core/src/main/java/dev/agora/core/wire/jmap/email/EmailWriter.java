package dev.agora.core.wire.jmap.email;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agora.core.mime.Address;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.FieldValue;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.mime.MessageIds;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartStructure;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.CallContext;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.header.HeaderForm;
import dev.agora.core.wire.jmap.header.HeaderProperty;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the properties of messages as JSON (RFC 8621 §4.1.2 to §4.1.4). Confined to its call. */
final class EmailWriter {
    private static final int MOST_LANGUAGES = 16;
    /** Of an address in an envelope, and as JSON. */
    private static final long ADDRESS_OCTETS = 512;

    private final Wanted wanted;
    private final CallContext context;

    /** Octets that are held for the message being written. */
    private long held;

    private boolean holdsEnvelope;

    EmailWriter(Wanted wanted, CallContext context) {
        this.wanted = wanted;
        this.context = context;
    }

    /** Adds the wanted properties that the message itself answers, and holds the memory of the whole object. */
    void write(EmailContent content, ObjectNode email) {
        held = 0;
        holdsEnvelope = false;
        for (String property : wanted.properties()) {
            JsonNode value = value(property, content);
            if (value != null) {
                email.set(property, value);
            }
        }
        for (HeaderProperty header : wanted.headers()) {
            set(email, header, content.fields(header.name()));
        }
        context.release(held);
        context.hold(Json.weight(email));
    }

    private void set(ObjectNode json, HeaderProperty header, List<HeaderField> fields) {
        Turns.next(); // Thousands of properties may each go through thousands of fields.
        hold(new TextNode(header.property()));
        json.set(header.property(), header.value(fields, this::hold));
    }

    /** Counts a piece at once: properties, parts and fields multiply, so one message may be more than the heap holds. */
    private void hold(JsonNode piece) {
        hold(Json.weight(piece));
    }

    private void hold(long octets) {
        held += octets;
        context.hold(octets);
    }

    private Envelope envelope(EmailContent content) {
        Envelope envelope = content.envelope();
        if (!holdsEnvelope) {
            holdsEnvelope = true;
            hold(ADDRESS_OCTETS * envelope.participants().count());
        }
        return envelope;
    }

    private @Nullable JsonNode value(String property, EmailContent content) {
        return switch (property) {
            case "messageId" -> ids(envelope(content).messageId());
            case "inReplyTo" -> ids(envelope(content).inReplyTo());
            case "references" ->
                content.references().map(HeaderForm::list).orElseGet(() -> ids(last("References", content)));
            case "sender", "from", "to", "cc", "bcc", "replyTo" -> addresses(property, envelope(content));
            case "subject" -> text(envelope(content).subject());
            case "sentAt" -> envelope(content).date().map(HeaderForm::date).orElse(NullNode.instance);
            case "hasAttachment" -> BooleanNode.valueOf(content.hasAttachment());
            case "preview" -> new TextNode(content.preview());
            case "headers" -> headers(content.fields());
            case "bodyStructure" -> part(content.parts().root(), content, true);
            case "textBody" -> parts(content.parts().text(), content);
            case "htmlBody" -> parts(content.parts().html(), content);
            case "attachments" -> parts(content.parts().attachments(), content);
            case "bodyValues" -> values(content);
            default -> null;
        };
    }

    private static Optional<String> last(String name, EmailContent content) {
        return content.fields(name).stream()
                .filter(field -> field.name().equalsIgnoreCase(name))
                .map(HeaderField::value)
                .reduce((one, other) -> other);
    }

    private static JsonNode ids(Optional<String> field) {
        return HeaderForm.list(field.map(MessageIds::orBare).orElse(List.of()));
    }

    private static JsonNode text(Optional<String> octets) {
        return octets.<JsonNode>map(text -> new TextNode(HeaderForm.text(text))).orElse(NullNode.instance);
    }

    private static JsonNode addresses(String property, Envelope envelope) {
        Envelope.Participants who = envelope.participants();
        List<Address> addresses = switch (property) {
            case "sender" -> who.sender();
            case "from" -> who.from();
            case "to" -> who.to();
            case "cc" -> who.cc();
            case "bcc" -> who.bcc();
            default -> who.replyTo();
        };
        return addresses.isEmpty() ? NullNode.instance : HeaderForm.addresses(addresses);
    }

    private ArrayNode headers(List<HeaderField> fields) {
        ArrayNode list = Json.array();
        for (HeaderField field : fields) {
            list.addObject().put("name", field.name()).set("value", HeaderForm.RAW.value(field.raw()));
        }
        hold(list);
        return list;
    }

    private ArrayNode parts(List<MessageParts.Part> parts, EmailContent content) {
        ArrayNode list = Json.array();
        parts.forEach(part -> list.add(part(part, content, false)));
        return list;
    }

    private ObjectNode part(MessageParts.Part part, EmailContent content, boolean isTree) {
        ObjectNode json = Json.object();
        for (String property : wanted.partProperties()) {
            if (!property.equals("subParts")) {
                json.set(property, value(property, part, content));
            }
        }
        hold(json);
        for (HeaderProperty header : wanted.partHeaders()) {
            set(json, header, content.read(part).headerBlock().fields());
        }
        boolean hasParts = isTree && part.isMultipart();
        if (hasParts || wanted.partProperties().contains("subParts")) {
            ArrayNode inner = json.putArray("subParts");
            (hasParts ? part.children() : List.<MessageParts.Part>of())
                    .forEach(child -> inner.add(part(child, content, true)));
        }
        return json;
    }

    private JsonNode value(String property, MessageParts.Part part, EmailContent content) {
        PartStructure structure = part.structure();
        PartStructure.Labels labels = structure.labels();
        return switch (property) {
            case "partId" -> part.isMultipart() ? NullNode.instance : new TextNode(Integer.toString(part.number()));
            case "blobId" ->
                part.isMultipart() ? NullNode.instance : new TextNode(content.blobId() + "_" + part.number());
            case "size" -> IntNode.valueOf(part.isMultipart() ? 0 : structure.decodedOctets());
            case "name" -> name(structure);
            case "type" -> new TextNode(part.type());
            case "charset" -> charset(structure);
            case "disposition" -> text(part.disposition());
            // Not read as a message-id: HTML names a part with the blanks that its id has.
            case "cid" -> text(labels.id().map(id -> id.replaceAll("(?s)^[^<]*+<++|>.*", "")));
            case "language" -> labels.language().map(EmailWriter::languages).orElse(NullNode.instance);
            case "location" -> text(labels.location());
            case "headers" -> headers(content.read(part).headerBlock().fields());
            default -> throw new IllegalStateException("no property of a part: " + property);
        };
    }

    private static JsonNode languages(String field) {
        String[] tags = FieldValue.parse(field).value().split("[\\s,]+", MOST_LANGUAGES + 1);
        return Json.array(
                Stream.of(tags)
                        .limit(MOST_LANGUAGES)
                        .filter(tag -> !tag.isEmpty())
                        .toList(),
                tag -> tag);
    }

    private static JsonNode name(PartStructure part) {
        String name = DecodedText.whole(part.fileName()).strip(); // Not in NFC: a client compares it with what it sent.
        return name.isEmpty() ? NullNode.instance : new TextNode(name);
    }

    private static JsonNode charset(PartStructure part) {
        String charset = part.type().parameter("charset");
        if (charset.isEmpty()) {
            // RFC 2045 §5.2: what is not said.
            return part.type().isType("TEXT") ? new TextNode("us-ascii") : NullNode.instance;
        }
        return new TextNode(charset.equalsIgnoreCase("us-ascii") ? "us-ascii" : charset);
    }

    private ObjectNode values(EmailContent content) {
        Wanted.Values which = wanted.values();
        Set<MessageParts.Part> parts = new LinkedHashSet<>();
        if (which.ofText()) {
            parts.addAll(content.parts().text());
        }
        if (which.ofHtml()) {
            parts.addAll(content.parts().html());
        }
        if (which.ofAll()) {
            parts.addAll(content.parts().all());
        }
        ObjectNode values = Json.object();
        for (MessageParts.Part part : parts) {
            if (part.structure().type().isType("TEXT")) {
                long decoding = BodyValue.workingOctets(part.structure(), which.most());
                context.hold(decoding);
                MimePart text = content.read(part);
                ObjectNode value = Turns.whole(() -> BodyValue.of(text, which.most()));
                context.release(decoding);
                hold(value);
                values.set(Integer.toString(part.number()), value);
            }
        }
        return values;
    }
}
