package dev.agora.core.wire.jmap.email;

import dev.agora.core.wire.jmap.call.Arguments;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.header.HeaderProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The properties of messages that a client asks for (RFC 8621 §4.2).
 *
 * @param properties names as written, without those of header fields
 * @param headers properties that stand for header fields
 * @param partProperties the same of their parts
 * @param partHeaders the same of their parts
 * @param values which parts' texts
 */
record Wanted(
        List<String> properties,
        List<HeaderProperty> headers,
        List<String> partProperties,
        List<HeaderProperty> partHeaders,
        Values values) {
    /** Properties that the store knows, not the message. */
    static final List<String> STORED =
            List.of("id", "blobId", "threadId", "mailboxIds", "keywords", "size", "receivedAt");

    private static final List<String> DEFAULT = List.of(
            "messageId",
            "inReplyTo",
            "references",
            "sender",
            "from",
            "to",
            "cc",
            "bcc",
            "replyTo",
            "subject",
            "sentAt",
            "hasAttachment",
            "preview",
            "bodyValues",
            "textBody",
            "htmlBody",
            "attachments");
    private static final List<String> DEFAULT_OF_GET =
            Stream.concat(STORED.stream(), DEFAULT.stream()).toList();
    private static final Set<String> NOT_DEFAULT = Set.of("bodyStructure", "headers");
    private static final List<String> DEFAULT_OF_PARTS = List.of(
            "partId", "blobId", "size", "name", "type", "charset", "disposition", "cid", "language", "location");

    /** Which texts are wanted, and how much of each; 0 for all. */
    record Values(boolean ofText, boolean ofHtml, boolean ofAll, long most) {}

    /** What a call of {@code Email/get} asks for. */
    static Wanted ofGet(Arguments arguments) {
        return of(arguments, DEFAULT_OF_GET);
    }

    /** One property alone; empty when messages have none of that name. */
    static Optional<Wanted> of(String property) {
        boolean isNamed = DEFAULT_OF_GET.contains(property) || NOT_DEFAULT.contains(property);
        List<String> names = isNamed ? List.of(property) : List.of();
        List<HeaderProperty> headers = HeaderProperty.ofNew(property).stream().toList();
        return isNamed || !headers.isEmpty()
                ? Optional.of(
                        new Wanted(names, headers, DEFAULT_OF_PARTS, List.of(), new Values(false, false, false, 0)))
                : Optional.empty();
    }

    /** What a call of {@code Email/parse} asks for. */
    static Wanted ofParse(Arguments arguments) {
        return of(arguments, DEFAULT);
    }

    private static Wanted of(Arguments arguments, List<String> otherwise) {
        List<HeaderProperty> headers = new ArrayList<>();
        List<String> properties =
                named(arguments.texts("properties").orElse(otherwise), headers, NOT_DEFAULT, DEFAULT_OF_GET);
        List<HeaderProperty> partHeaders = new ArrayList<>();
        List<String> partProperties = named(
                arguments.texts("bodyProperties").orElse(DEFAULT_OF_PARTS),
                partHeaders,
                Set.of("headers", "subParts"),
                DEFAULT_OF_PARTS);
        return new Wanted(
                properties,
                headers,
                partProperties,
                partHeaders,
                new Values(
                        arguments.flag("fetchTextBodyValues"),
                        arguments.flag("fetchHTMLBodyValues"),
                        arguments.flag("fetchAllBodyValues"),
                        mostValueOctets(arguments)));
    }

    private static long mostValueOctets(Arguments arguments) {
        String name = "maxBodyValueBytes";
        if (arguments.json().path(name).isNull()) {
            throw MethodError.invalid(name + " must be a whole number from 0, or be left out");
        }
        return arguments.number(name, 0).orElse(0L);
    }

    private static List<String> named(
            List<String> given, List<HeaderProperty> headers, Set<String> others, List<String> known) {
        List<String> names = new ArrayList<>();
        for (String name : given) {
            var header = HeaderProperty.of(name);
            if (header.isPresent()) {
                headers.add(header.get());
            } else if (known.contains(name) || others.contains(name)) {
                names.add(name);
            } else {
                throw MethodError.invalid("there is no property '" + name + "'");
            }
        }
        return names;
    }
}
