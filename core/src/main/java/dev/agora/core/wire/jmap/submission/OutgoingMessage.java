package dev.agora.core.wire.jmap.submission;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.mail.MessageRead;
import dev.agora.core.mail.objects.EmailObject;
import dev.agora.core.mime.Envelope;
import dev.agora.core.mime.HeaderField;
import dev.agora.core.mime.MimePart;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.Turns;
import dev.agora.core.submission.Outgoing;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.SetCall;
import dev.agora.core.wire.jmap.header.HeaderForm;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A message that is to be sent, checked (RFC 8621 §7.5).
 *
 * @param envelope sender and recipients as clients see them
 */
record OutgoingMessage(Outgoing.Letter letter, ObjectNode envelope) {
    private static final int MOST_RECIPIENTS = 1000;
    /** So few that each address in them is read. */
    private static final int MOST_OCTETS_OF_AUTHORS = 4096;

    private static final Pattern BARE_CR = Pattern.compile("\\r(?!\\n)");

    /** The start of a line that is neither a field with a well-formed name nor the continuation of one (RFC 5322 §2.2). */
    private static final Pattern NO_FIELD = Pattern.compile("(?:\\A|\\n(?![ \\t\\r]|\\z))(?![!-9;-~]++[ \\t]*+:)");

    /** Blanks before the colon would lengthen the line unseen; RFC 5322 §4 forbids writing them. */
    private static final Pattern PADDED_AUTHOR = Pattern.compile("(?i)(?:\\A|\\n)(?:From|Sender)[ \\t]");

    /** Text without special characters, quoted strings and plain comments (RFC 5322 §3.2). */
    private static final String WORDS = "(?:[^\"(),:;<>@\\[\\]\\\\]|\"(?:[^\"\\\\]|\\\\.)*+\"|\\([^()\"\\\\]*+\\))*+";

    /** One half of an address: without quotes, blanks or encoded words, on which readers disagree. */
    private static final String ATOM = "(?:(?!=\\?)[^\\s\"(),:;<>@\\[\\]\\\\])++";

    /** Blanks and plain comments. */
    private static final String BLANKS = "(?:\\s|\\([^()\"\\\\]*+\\))*+";

    private static final String BARE = BLANKS + ATOM + "@" + ATOM;
    private static final String NAMED = WORDS + "<\\s*+" + ATOM + "@" + ATOM + "\\s*+>";

    /** RFC 5322 §3.4. Mail programs disagree on who wrote {@code boss@example.org <ann@example.org>}, and on all else that this leaves out. */
    private static final Pattern AUTHORS =
            Pattern.compile("(?:(?:" + BARE + "|" + NAMED + ")" + BLANKS + "(?:,|\\z))++");

    /** What makes a backslash quote another character for other readers: they drop controls, take it for half a character of Shift_JIS, or break a long line behind it. */
    private static final Pattern UNSTABLE =
            Pattern.compile("[\\p{Cntrl}&&[^\\t\\r\\n]]|[\\x80-\\xFF]\\\\|(?:\\A|\\n)[^\\n]{900}");

    /** An encoded word that hides nothing. A parser that decodes first would not see a quote or a parenthesis in one, and find another address behind it. */
    private static final Pattern ENCODED = Pattern.compile("=\\?[\\w*-]++\\?[BbQq]\\?[^?\"()\\\\]*+\\?=");

    /** An address that is its own name, without the quotes that it would need; some mail programs write that. */
    private static final Pattern REPEATED = Pattern.compile("\\A\\s*+([^\\s<>]++)\\s*+(?=<\\1>)");

    /** Fields for the sender's eyes, and those that the last delivery wrote. */
    private static final Set<String> LEFT_OUT = Set.of("bcc", "resent-bcc", "return-path", "delivered-to");

    private static final Set<String> RECIPIENTS = Set.of("to", "cc", "bcc");

    /** Only a quoted local part may have blanks (RFC 5321 §4.1.2). */
    private static final Pattern ADDRESS =
            Pattern.compile("(?:[^\\s<>\\p{Cntrl}]+|\"[ -~&&[^\"<>\\\\]]++\")@[^\\s<>@\\p{Cntrl}]+");

    private static final String MAIL_FROM = "mailFrom";
    private static final String RCPT_TO = "rcptTo";
    private static final String EMAIL = "email";

    /** Reads a message and decides who gets it: {@code given}, or all whom it names. @throws MethodError when it may not be sent */
    static OutgoingMessage of(SetCall call, EmailObject email, ObjectNode identity, JsonNode given) {
        MimePart message = message(call, email);
        if (message.headerBlock().isCut()) {
            throw new MethodError("invalidEmail", "the header is too large to be sent whole: leave fields away");
        }
        if (HeaderForm.addresses(message.envelope().participants().from()).isEmpty()) {
            throw new MethodError("invalidEmail", "the message has no From").about("from");
        }
        if (Turns.whole(message::hasBinaryFile)) {
            throw new MethodError(
                    "invalidEmail",
                    "a part has the transfer encoding binary, and would arrive damaged: attach it anew, or attach its message as application/octet-stream");
        }
        require(call, Turns.whole(() -> authors(message)), "forbiddenFrom");
        String sender = given.has(MAIL_FROM)
                ? given.path(MAIL_FROM).path(EMAIL).asText()
                : identity.path(EMAIL).asText();
        require(call, List.of(sender), "forbiddenMailFrom");
        Set<String> recipients = new LinkedHashSet<>(given.has(RCPT_TO) ? texts(given.get(RCPT_TO)) : named(message));
        requireRecipients(recipients);
        requirePlain(given);
        return new OutgoingMessage(
                new Outgoing.Letter(
                        sender,
                        List.copyOf(recipients),
                        List.of(
                                message.headerBlock().fields(name -> !LEFT_OUT.contains(LinearText.lower(name))),
                                message.body())),
                envelope(sender, recipients));
    }

    private static MimePart message(SetCall call, EmailObject email) {
        return switch (call.context().mail().bytes(email).intact()) {
            case MessageRead.Found(var bytes, var _) -> MimePart.of(bytes);
            case MessageRead.Gone _ -> throw MethodError.invalidProperties("the message is gone", "emailId");
            case MessageRead.Unavailable(String text) -> throw deferred(call, text);
        };
    }

    /** A message cannot be sent now. A call that has sent others must go on, or those would stay drafts. */
    static MethodError deferred(SetCall call, String reason) {
        return new MethodError(call.hasChanged() ? "rateLimit" : "serverUnavailable", reason);
    }

    /** The addresses in To, Cc and Bcc. */
    private static List<String> named(MimePart message) {
        for (HeaderField field : message.headerBlock().fields()) {
            String name = LinearText.lower(field.name());
            if (field.isCut() && RECIPIENTS.contains(name)) {
                throw new MethodError(
                                "invalidEmail",
                                field.name() + " is too long to be read whole: give the recipients in an envelope")
                        .about(name);
            }
        }
        Envelope.Participants who = message.envelope().participants();
        return Stream.of(who.to(), who.cc(), who.bcc())
                .flatMap(addresses -> texts(HeaderForm.addresses(addresses)).stream())
                .toList();
    }

    /** The addresses in all From and Sender fields that go out. The envelope of a message has only the first ones. */
    private static Set<String> authors(MimePart message) {
        String header = message.headerBlock().fields(_ -> true).toString();
        if (NO_FIELD.matcher(header).find() || PADDED_AUTHOR.matcher(header).find()) {
            throw new MethodError("invalidEmail", "the header has a field with a malformed name");
        }
        if (BARE_CR.matcher(header).find()) {
            throw new MethodError(
                    "invalidEmail", "the header has a bare CR, which some servers take for the end of a field");
        }
        Set<String> authors = new LinkedHashSet<>();
        int octets = 0;
        for (HeaderField field : message.headerBlock().fields()) {
            if (field.name().equalsIgnoreCase("From") || field.name().equalsIgnoreCase("Sender")) {
                octets += field.raw().length();
                if (octets > MOST_OCTETS_OF_AUTHORS) {
                    throw new MethodError(
                                    "invalidEmail",
                                    "From and Sender have at most " + MOST_OCTETS_OF_AUTHORS + " octets")
                            .about("from");
                }
                String value = REPEATED.matcher(field.raw()).replaceFirst("");
                if (!AUTHORS.matcher(value).matches()
                        || UNSTABLE.matcher(field.raw()).find()
                        || ENCODED.matcher(value).replaceAll("").contains("=?")) {
                    throw new MethodError(
                                    "invalidEmail",
                                    field.name()
                                            + " must be addresses, each alone or as \"Name\" <address>, in lines of less than 900 octets, and with only US-ASCII before a backslash")
                            .about(LinearText.lower(field.name()));
                }
                authors.addAll(texts(HeaderForm.ADDRESSES.value(field.raw())));
            }
        }
        return authors;
    }

    private static List<String> texts(JsonNode addresses) {
        return addresses
                .valueStream()
                .map(address -> address.path(EMAIL).asText())
                .toList();
    }

    private static void require(SetCall call, Collection<String> addresses, String error) {
        for (String address : addresses) {
            if (!call.context().read(call.account(), view -> view.owns(address))) {
                throw new MethodError(error, "'" + address + "' is no address of yours");
            }
        }
    }

    private static void requireRecipients(Set<String> recipients) {
        if (recipients.isEmpty()) {
            throw new MethodError("noRecipients", "the message names nobody, and so does the envelope");
        }
        if (recipients.size() > MOST_RECIPIENTS) {
            throw tooManyRecipients(MOST_RECIPIENTS, "a message has at most " + MOST_RECIPIENTS + " recipients");
        }
        List<String> invalid = recipients.stream()
                .filter(address -> !ADDRESS.matcher(address).matches())
                .toList();
        if (!invalid.isEmpty()) {
            throw new MethodError("invalidRecipients", "these are no addresses: " + invalid)
                    .with("invalidRecipients", Json.array(invalid, address -> address));
        }
    }

    /** No extension of SMTP is offered to clients. */
    private static void requirePlain(JsonNode given) {
        boolean isPlain = Stream.concat(
                        Stream.of(given.path(MAIL_FROM)), given.path(RCPT_TO).valueStream())
                .allMatch(address -> address.path("parameters").isEmpty());
        if (!isPlain) {
            throw MethodError.invalidProperties("no parameters of SMTP are offered here", "envelope");
        }
    }

    private static ObjectNode envelope(String sender, Set<String> recipients) {
        ObjectNode envelope = Json.object();
        envelope.putObject(MAIL_FROM).put(EMAIL, sender).putNull("parameters");
        recipients.forEach(address ->
                envelope.withArray(RCPT_TO).addObject().put(EMAIL, address).putNull("parameters"));
        return envelope;
    }

    /** The error of RFC 8621 §7.5 for a message that may have only {@code most} recipients. */
    static MethodError tooManyRecipients(long most, String why) {
        return new MethodError("tooManyRecipients", why)
                .with("maxRecipients", Json.object().numberNode(most));
    }
}
