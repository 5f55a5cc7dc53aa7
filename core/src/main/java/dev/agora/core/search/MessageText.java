package dev.agora.core.search;

import dev.agora.core.mime.Address;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.mime.MessageBytes;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.PartText;
import dev.agora.core.mime.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The readable text of a message, with at most {@value #MOST_CHARACTERS} characters of its parts, and as many of their headers. Pure.
 *
 * @param headers all header fields, those of its parts too, each with its name on a line of its own
 */
public record MessageText(String from, String to, String cc, String bcc, String subject, String body, String headers) {
    private static final int MOST_CHARACTERS = 1_000_000;
    private static final int MOST_OCTETS = 4 * MOST_CHARACTERS;

    /** No further text is read after so many octets. HTML may be long and show nothing. */
    private static final int MOST_READ_OCTETS = 5_000_000;

    private static final Set<String> ENCODINGS = Set.of("BASE64", "QUOTED-PRINTABLE");

    /** Reads a message. */
    static MessageText of(MimePart message) {
        var envelope = message.envelope();
        var who = envelope.participants();
        return new MessageText(
                names(who.from()),
                names(who.to()),
                names(who.cc()),
                names(who.bcc()),
                DecodedText.ofHeader(envelope.subject().orElse("")),
                body(message),
                headers(message));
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
        texts(message, body, new int[] {MOST_READ_OCTETS}, true);
        return body.toString();
    }

    /** All header fields of a message and of its parts, decoded, each with its name on a line of its own (RFC 9051 §6.4.4 TEXT). Signatures are left out, see {@link OpaqueFields}. */
    public static String headers(MimePart message) {
        StringBuilder text = new StringBuilder();
        headers(message, text);
        return text.toString();
    }

    private static void headers(MimePart part, StringBuilder text) {
        if (text.length() >= MOST_CHARACTERS) {
            return;
        }
        for (HeaderField field : part.headerBlock().fields()) {
            text.append(text.isEmpty() ? "" : "\n")
                    .append(field.name())
                    .append(": ")
                    .append(OpaqueFields.readable(field.name(), DecodedText.ofHeader(field.value())));
        }
        text.setLength(Math.min(text.length(), MOST_CHARACTERS));
        part.children().forEach(child -> headers(child, text));
    }

    private static String names(List<Address> addresses) {
        List<String> names = new ArrayList<>();
        for (Address address : addresses) {
            address.name().map(DecodedText::ofHeader).ifPresent(names::add);
            String domain = address.host().map(host -> "@" + host).orElse(""); // The name of a group has none.
            address.mailbox().ifPresent(local -> names.add(DecodedText.ofHeader(local + domain)));
        }
        return String.join("\n", names);
    }

    /** A message within a message may be encoded (RFC 6532 §3.7). Only the outermost is decoded, which bounds the work. */
    private static void texts(MimePart part, StringBuilder text, int[] octetsLeft, boolean mayDecode) {
        if (text.length() >= MOST_CHARACTERS) {
            return;
        }
        List<MimePart> children = part.children();
        children.forEach(child -> texts(child, text, octetsLeft, mayDecode));
        part.embedded().ifPresent(written -> {
            boolean decodes =
                    mayDecode && ENCODINGS.contains(part.structure().labels().encoding());
            MimePart inner = decodes
                    ? MimePart.of(MessageBytes.of(part.readable(MOST_OCTETS).toByteArray()))
                    : written;
            append(headers(inner), text);
            texts(inner, text, octetsLeft, mayDecode && !decodes);
        });
        String name = part.structure().fileName();
        if (!name.isEmpty() && text.length() < MOST_CHARACTERS) {
            text.append(name).append('\n');
        }
        // RFC 9051 §6.4.4: a search may leave out other types. Reports of failed deliveries are messages of types of
        // their own.
        boolean isText = part.type().isType("TEXT")
                || (part.type().isType("MESSAGE") && part.embedded().isEmpty());
        if (children.isEmpty() && isText && octetsLeft[0] > 0 && text.length() < MOST_CHARACTERS) {
            int most = Math.min(octetsLeft[0], MOST_OCTETS);
            octetsLeft[0] -= Math.min(part.body().size(), most);
            append(text(part, most), text);
        }
    }

    private static void append(String more, StringBuilder text) {
        text.append(more, 0, Math.min(more.length(), MOST_CHARACTERS - text.length()))
                .append('\n');
    }

    private static String text(MimePart part, int mostOctets) {
        String text = PartText.of(part, mostOctets);
        return part.type().subtype().equalsIgnoreCase("HTML") ? VisibleText.of(text) : text;
    }
}
