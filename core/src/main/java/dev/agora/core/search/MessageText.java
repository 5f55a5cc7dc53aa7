package dev.agora.core.search;

import dev.agora.core.mime.Address;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.Slice;
import java.util.ArrayList;
import java.util.List;

/**
 * The readable text of a message, with at most {@value #MOST_CHARACTERS} characters of its parts. Pure.
 *
 * @param headers all header fields, each with its name on a line of its own
 */
public record MessageText(String from, String to, String cc, String bcc, String subject, String body, String headers) {
    private static final int MOST_CHARACTERS = 1_000_000;
    private static final int MOST_OCTETS = 4 * MOST_CHARACTERS;

    /** Reads a message. */
    static MessageText of(MessageBytes bytes) {
        MimePart message = MimePart.of(bytes);
        var envelope = message.envelope();
        var who = envelope.participants();
        StringBuilder body = new StringBuilder();
        texts(message, body);
        return new MessageText(
                names(who.from()),
                names(who.to()),
                names(who.cc()),
                names(who.bcc()),
                DecodedText.ofHeader(envelope.subject().orElse("")),
                body.toString(),
                headers(message.headerBlock()));
    }

    /** What a field of the index has of it; {@link Words.Field#TEXT} is no field of its own. */
    String of(Words.Field field) {
        return switch (field) {
            case FROM -> from;
            case TO -> to;
            case CC -> cc;
            case BCC -> bcc;
            case SUBJECT -> subject;
            case BODY -> body;
            case HEADERS -> headers;
            case TEXT -> "";
        };
    }

    /** The text of a message's parts, with a line between them, the names of its files, and the header fields of messages in it. */
    public static String body(MimePart message) {
        StringBuilder body = new StringBuilder();
        texts(message, body);
        return body.toString();
    }

    /** All header fields, decoded, each with its name on a line of its own. */
    public static String headers(HeaderBlock header) {
        StringBuilder text = new StringBuilder();
        for (HeaderField field : header.fields()) {
            text.append(text.isEmpty() ? "" : "\n")
                    .append(field.name())
                    .append(": ")
                    .append(DecodedText.ofHeader(field.value()));
        }
        return text.toString();
    }

    private static String names(List<Address> addresses) {
        List<String> names = new ArrayList<>();
        for (Address address : addresses) {
            address.name().map(DecodedText::ofHeader).ifPresent(names::add);
            address.host()
                    .ifPresent(host ->
                            names.add(DecodedText.ofHeader(address.mailbox().orElse("") + "@" + host)));
        }
        return String.join("\n", names);
    }

    private static void texts(MimePart part, StringBuilder text) {
        List<MimePart> children = part.children();
        children.forEach(child -> texts(child, text));
        part.embedded().ifPresent(inner -> {
            text.append(headers(inner.headerBlock())).append('\n');
            texts(inner, text);
        });
        String name = part.structure().fileName();
        if (!name.isEmpty() && text.length() < MOST_CHARACTERS) {
            text.append(name).append('\n');
        }
        // RFC 9051 §6.4.4: a search may leave out other types. Reports of failed deliveries are messages of types of
        // their own.
        boolean isText = part.type().isType("TEXT")
                || (part.type().isType("MESSAGE") && part.embedded().isEmpty());
        if (children.isEmpty() && isText && text.length() < MOST_CHARACTERS) {
            String own = text(part);
            text.append(own, 0, Math.min(own.length(), MOST_CHARACTERS - text.length()))
                    .append('\n');
        }
    }

    private static String text(MimePart part) {
        Slice octets = part.decoded(MOST_OCTETS).orElseGet(() -> part.body().first(MOST_OCTETS));
        String text = DecodedText.ofBody(octets, part.type().parameters().parameter("charset"));
        return part.type().subtype().equalsIgnoreCase("HTML") ? VisibleText.of(text) : text;
    }
}
