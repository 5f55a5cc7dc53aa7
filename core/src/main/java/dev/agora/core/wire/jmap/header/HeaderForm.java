package dev.agora.core.wire.jmap.header;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agora.core.mime.Address;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.mime.MessageIds;
import dev.agora.core.mime.SentDate;
import dev.agora.core.model.LinearText;
import dev.agora.core.wire.jmap.call.Json;
import java.nio.charset.StandardCharsets;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Forms in which clients have the value of a header field (RFC 8621 §4.1.2). Pure. */
public enum HeaderForm {
    /** As it was sent. */
    RAW(Set.of()),
    /** Decoded, on one line. */
    TEXT(Set.of("subject", "comments", "keywords", "list-id")),
    /** Names and addresses, those of groups among them. */
    ADDRESSES(Names.ADDRESSES),
    /** The same by groups. */
    GROUPED_ADDRESSES(Names.ADDRESSES),
    /** Ids without angle brackets. */
    MESSAGE_IDS(Set.of("message-id", "in-reply-to", "references", "resent-message-id")),
    /** A date with its zone. */
    DATE(Set.of("date", "resent-date")),
    /** URLs without angle brackets. */
    URLS(Names.LISTS);

    /** A comment, or a URL as group 1. */
    private static final Pattern URL = Pattern.compile("\\([^()]*+\\)|<([^<>]++)>");

    private final Set<String> fields;

    HeaderForm(Set<String> fields) {
        this.fields = fields;
    }

    /** The form that a property names, {@code asText}. */
    static Optional<HeaderForm> of(String name) {
        return switch (name) {
            case "asRaw" -> Optional.of(RAW);
            case "asText" -> Optional.of(TEXT);
            case "asAddresses" -> Optional.of(ADDRESSES);
            case "asGroupedAddresses" -> Optional.of(GROUPED_ADDRESSES);
            case "asMessageIds" -> Optional.of(MESSAGE_IDS);
            case "asDate" -> Optional.of(DATE);
            case "asURLs" -> Optional.of(URLS);
            default -> Optional.empty();
        };
    }

    /** Whether a field may be had in this form; one that no RFC of mail defines may in all. */
    boolean isFor(String field) {
        String name = LinearText.lower(field);
        return this == RAW || fields.contains(name) || !Names.DEFINED.contains(name);
    }

    /** The value of a field in this form; {@code raw} has a character for each octet. */
    public JsonNode value(String raw) {
        String line = new HeaderField("", raw).value();
        return switch (this) {
            case RAW -> new TextNode(utf8(raw.replace("\0", "")));
            case TEXT -> new TextNode(text(line));
            case ADDRESSES -> addresses(Address.list(line));
            case GROUPED_ADDRESSES -> grouped(Address.list(line));
            case MESSAGE_IDS -> list(MessageIds.orBare(line));
            case DATE -> date(line);
            case URLS ->
                list(URL.matcher(line)
                        .results()
                        .filter(match -> match.group(1) != null)
                        .map(match -> match.group(1).replaceAll("\\s", ""))
                        .toList());
        };
    }

    private static String utf8(String octets) {
        return new String(octets.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Text of a field as a reader sees it: in NFC, without blanks around it. */
    public static String text(String octets) {
        return LinearText.composed(DecodedText.whole(DecodedText.ofHeader(octets)))
                .strip();
    }

    /** Ids or URLs that have a character for each octet; JSON null when there are none. */
    public static JsonNode list(List<String> texts) {
        return texts.isEmpty() ? NullNode.instance : Json.array(texts, HeaderForm::utf8);
    }

    /** A date with its zone; JSON null for what is none. */
    public static JsonNode date(String line) {
        return SentDate.dateTime(line)
                .<JsonNode>map(date -> new TextNode(
                        DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(date.truncatedTo(ChronoUnit.SECONDS))))
                .orElse(NullNode.instance);
    }

    /** A list of EmailAddress objects, without the marks of groups. */
    public static JsonNode addresses(List<Address> addresses) {
        ArrayNode list = Json.array();
        addresses.stream()
                .filter(address -> !address.isGroupStart() && !address.isGroupEnd())
                .forEach(address -> list.add(json(address)));
        return list;
    }

    private static ObjectNode json(Address address) {
        return Json.object()
                .put("name", address.name().map(HeaderForm::text).orElse(null))
                .put("email", utf8(address.addrSpec()));
    }

    private static JsonNode grouped(List<Address> addresses) {
        ArrayNode groups = Json.array();
        List<Address> alone = new ArrayList<>();
        String name = null;
        for (Address address : addresses) {
            if (address.isGroupStart() || address.isGroupEnd()) {
                add(name, alone, groups);
                name = address.isGroupStart()
                        ? address.mailbox().map(HeaderForm::text).orElse("")
                        : null;
            } else {
                alone.add(address);
            }
        }
        add(name, alone, groups);
        return groups;
    }

    private static void add(@Nullable String name, List<Address> members, ArrayNode groups) {
        if (name != null || !members.isEmpty()) {
            groups.addObject().put("name", name).set("addresses", addresses(members));
            members.clear();
        }
    }

    /** Names of fields, in small letters. */
    private static final class Names {
        static final Set<String> ADDRESSES = Set.of(
                "from",
                "sender",
                "reply-to",
                "to",
                "cc",
                "bcc",
                "resent-from",
                "resent-sender",
                "resent-reply-to",
                "resent-to",
                "resent-cc",
                "resent-bcc");
        static final Set<String> LISTS =
                Set.of("list-help", "list-unsubscribe", "list-subscribe", "list-post", "list-owner", "list-archive");

        /** Fields of RFC 5322 and RFC 2369. */
        static final Set<String> DEFINED = defined();

        private Names() {}

        private static Set<String> defined() {
            Set<String> all = new HashSet<>(Set.of(
                    "date",
                    "message-id",
                    "in-reply-to",
                    "references",
                    "subject",
                    "comments",
                    "keywords",
                    "resent-date",
                    "resent-message-id",
                    "return-path",
                    "received"));
            all.addAll(ADDRESSES);
            all.addAll(LISTS);
            return Set.copyOf(all);
        }
    }
}
