package dev.agora.core.wire.jmap.draft;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mime.Slice;
import dev.agora.core.runtime.Turns;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads the parts of a message that a client writes, by the rules of RFC 8621 §4.6. Confined to its draft. */
final class DraftBody {
    private static final String STRUCTURE = "bodyStructure";
    private static final String TEXT = "textBody";
    private static final String HTML = "htmlBody";
    private static final String ATTACHMENTS = "attachments";
    private static final String VALUES = "bodyValues";
    private static final Set<String> PROPERTIES = Set.of(
            "partId",
            "blobId",
            "size",
            "name",
            "type",
            "charset",
            "disposition",
            "cid",
            "language",
            "location",
            "subParts");

    private final ObjectNode email;
    private final Function<String, Optional<Slice>> blobs;
    private final long mostOctets;
    private final Set<String> missing = new LinkedHashSet<>();
    private long octets;

    /** @param blobs gives the bytes behind a blob id */
    DraftBody(ObjectNode email, Function<String, Optional<Slice>> blobs, long mostOctets) {
        this.mostOctets = mostOctets;
        this.email = email;
        this.blobs = blobs;
    }

    /** The parts. @throws MethodError when a rule is broken, or a blob does not exist */
    DraftPart read() {
        boolean hasStructure = isGiven(STRUCTURE);
        if (hasStructure && (isGiven(TEXT) || isGiven(HTML) || isGiven(ATTACHMENTS))) {
            throw MethodError.invalidProperties(
                    "the body is given either by bodyStructure or by its parts",
                    Stream.of(TEXT, HTML, ATTACHMENTS).filter(this::isGiven).toArray(String[]::new));
        }
        DraftPart body = hasStructure ? part(email.get(STRUCTURE), STRUCTURE, STRUCTURE) : ofLists();
        if (!missing.isEmpty()) {
            throw new MethodError("blobNotFound", "there are no such blobs")
                    .with("notFound", Json.array(missing, id -> id));
        }
        return body;
    }

    private boolean isGiven(String property) {
        return email.hasNonNull(property);
    }

    private DraftPart ofLists() {
        if (isGiven(ATTACHMENTS) && !email.get(ATTACHMENTS).isArray()) {
            throw MethodError.invalidProperties("attachments is a list of parts", ATTACHMENTS);
        }
        List<DraftPart> alternatives = new ArrayList<>();
        only(TEXT, "text/plain").ifPresent(alternatives::add);
        only(HTML, "text/html").ifPresent(alternatives::add);
        List<DraftPart> shown = new ArrayList<>(wrapped("alternative", alternatives));
        List<DraftPart> attached = new ArrayList<>();
        int place = 0;
        for (JsonNode attachment : email.path(ATTACHMENTS)) {
            (isShown(attachment) ? shown : attached).add(part(attachment, ATTACHMENTS, ATTACHMENTS + "/" + place++));
        }
        List<DraftPart> all = new ArrayList<>(wrapped("related", shown));
        all.addAll(attached);
        return wrapped("mixed", all).stream()
                .findFirst()
                .orElseGet(() -> new DraftPart.Text("Content-Type: text/plain\r\n", ""));
    }

    /** Parts in a multipart, unless there is one alone, or none. */
    private static List<DraftPart> wrapped(String subtype, List<DraftPart> parts) {
        return parts.size() < 2
                ? parts
                : List.of(new DraftPart.Multipart("Content-Type: multipart/" + subtype + "\r\n", parts));
    }

    /** The part of a list that has one. */
    private Optional<DraftPart> only(String property, String type) {
        if (!isGiven(property)) {
            return Optional.empty();
        }
        JsonNode parts = email.get(property);
        boolean isOne = parts.isArray()
                && parts.size() == 1
                && parts.get(0).isObject()
                && parts.get(0).path("type").asText(type).equalsIgnoreCase(type);
        if (!isOne) {
            throw MethodError.invalidProperties(property + " has exactly one part, of type " + type, property);
        }
        return Optional.of(part(((ObjectNode) parts.get(0)).put("type", type), property, property + "/0"));
    }

    /** A part in the message's {@code property}, at {@code path} from the object around it. Errors name whole paths (RFC 8620 §5.3). */
    private DraftPart part(JsonNode json, String property, String path) {
        if (!(json instanceof ObjectNode part)) {
            throw MethodError.invalidProperties("a part is an object", path);
        }
        Turns.next();
        try {
            return read(part, property);
        } catch (MethodError wrong) {
            throw wrong.below(path, inner -> inner.startsWith(VALUES + "/"));
        }
    }

    private DraftPart read(ObjectNode part, String property) {
        for (String name : part.propertyStream().map(Map.Entry::getKey).toList()) {
            if (!PROPERTIES.contains(name) && !name.startsWith("header:")) {
                throw MethodError.invalidProperties("a part has no property '" + name + "' to set", name);
            }
        }
        PartFields fields = new PartFields(part).given();
        String type = fields.type();
        boolean hasText = part.hasNonNull("partId");
        boolean hasBlob = part.hasNonNull("blobId");
        if (type.startsWith("multipart/") || part.path("subParts").size() > 0) {
            if (hasText
                    || hasBlob
                    || !type.startsWith("multipart/")
                    || part.path("subParts").isEmpty()) {
                throw MethodError.invalidProperties("a multipart has subParts and nothing else");
            }
            List<DraftPart> parts = new ArrayList<>();
            part.path("subParts").forEach(inner -> parts.add(part(inner, property, "subParts/" + parts.size())));
            return new DraftPart.Multipart(fields.describing(type, "", ""), parts);
        }
        if (hasText == hasBlob) {
            throw MethodError.invalidProperties("a part has either a partId or a blobId");
        }
        String disposition = property.equals(ATTACHMENTS) && !isShown(part) ? "attachment" : "";
        return hasText ? text(part, fields, type, disposition) : stored(part, fields, type, disposition);
    }

    private DraftPart text(ObjectNode part, PartFields fields, String type, String disposition) {
        String[] surplus = Stream.of("charset", "size").filter(part::hasNonNull).toArray(String[]::new);
        if (surplus.length > 0) {
            throw MethodError.invalidProperties("a part with a partId has neither a charset nor a size", surplus);
        }
        String id = part.get("partId").asText();
        JsonNode value = email.path(VALUES).path(id);
        String[] flaws = Stream.of("value", "isEncodingProblem", "isTruncated")
                .filter(name -> name.equals("value")
                        ? !value.path(name).isTextual()
                        : value.path(name).asBoolean())
                .map(name -> VALUES + "/" + id + "/" + name)
                .toArray(String[]::new);
        if (flaws.length > 0) {
            throw MethodError.invalidProperties("bodyValues has no whole text for the part", flaws);
        }
        String known = type.isEmpty() ? "text/plain" : type;
        String text = value.path("value").textValue();
        count(text.length());
        String charset = text.chars().allMatch(letter -> letter < 0x80) ? "us-ascii" : "utf-8";
        return new DraftPart.Text(
                fields.describing(known, known.startsWith("text/") ? charset : "", disposition), text);
    }

    private DraftPart stored(ObjectNode part, PartFields fields, String type, String disposition) {
        String id = part.get("blobId").asText();
        Slice bytes = blobs.apply(id).orElseGet(() -> {
            missing.add(id);
            return Slice.of(new byte[0]);
        });
        count(bytes.size());
        String known = type.isEmpty() ? "application/octet-stream" : type;
        return new DraftPart.Stored(
                fields.describing(known, part.path("charset").asText(""), disposition),
                bytes,
                known.equals("message/rfc822") || known.equals("message/global"));
    }

    /** Many parts may name one text or blob, so the size is checked before anything is written. */
    private void count(int more) {
        octets += more;
        if (octets > mostOctets) {
            throw new MethodError("tooLarge", "a message has at most " + mostOctets + " octets");
        }
    }

    /** Whether the HTML shows an attachment. Embedded images of received mail often have no disposition. */
    private boolean isShown(JsonNode attachment) {
        boolean isImage = attachment.path("type").asText().startsWith("image/");
        return isGiven(HTML)
                && attachment.hasNonNull("cid")
                && attachment
                        .path("disposition")
                        .asText(isImage ? "inline" : "")
                        .equalsIgnoreCase("inline");
    }
}
