package dev.agora.core.wire.imap.content;

import dev.agora.core.mime.Address;
import dev.agora.core.mime.DecodedText;
import dev.agora.core.mime.HeaderBlock;
import dev.agora.core.mime.MimePart;
import dev.agora.core.mime.SentDate;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.Turns;
import dev.agora.core.search.MessageText;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The text of a message as a reader sees it and as the search index has it, in small letters. Confined to one search. */
final class SearchText {
    private static final int MOST_FIELDS = 64;
    private static final Pattern MARKS = Pattern.compile("[\"<>()]");
    private static final String SOFT_HYPHEN = Character.toString(0xAD);

    private final MessageContent content;
    private @Nullable String body;

    /** A text of the client's as it is compared. Made once for a search: folding a long one takes milliseconds. */
    record Wanted(String inHeader, String inBody) {
        static Wanted of(String text) {
            return new Wanted(line(text), flowing(text));
        }
    }

    SearchText(MessageContent content) {
        this.content = content;
    }

    boolean hasHeader(String field, Wanted text) {
        String wanted = text.inHeader;
        return switch (LinearText.upper(field)) {
            case "" -> false;
            case "SUBJECT" -> content.envelope().subject().stream().anyMatch(subject -> holds(subject, wanted));
            case "FROM" -> names(field, content.envelope().participants().from(), wanted);
            case "TO" -> names(field, content.envelope().participants().to(), wanted);
            case "CC" -> names(field, content.envelope().participants().cc(), wanted);
            case "BCC" -> names(field, content.envelope().participants().bcc(), wanted);
            default -> isWritten(field, wanted);
        };
    }

    private boolean isWritten(String field, String wanted) {
        HeaderBlock header = content.fields(field);
        return Turns.whole(() -> header.values(field, MOST_FIELDS).stream().anyMatch(value -> holds(value, wanted)));
    }

    private static boolean holds(String value, String wanted) {
        return LinearText.contains(line(DecodedText.ofHeader(value)), wanted);
    }

    /**
     * RFC 9051 §6.4.4: who is in the envelope; comments and blanks inside of addresses do not count. The envelope lacks quotes, brackets and empty fields,
     * so those are looked for in the field as it is written.
     */
    private boolean names(String field, List<Address> addresses, String wanted) {
        String shown = addresses.stream().map(SearchText::shown).collect(Collectors.joining(", "));
        if (!addresses.isEmpty() && LinearText.contains(line(shown), wanted)) {
            return true;
        }
        return needsWrittenAddresses(wanted) && isWritten(field, wanted);
    }

    /** Whether a text may be in a field of addresses although the envelope lacks it. */
    static boolean needsWrittenAddresses(String text) {
        return text.isEmpty() || MARKS.matcher(text).find();
    }

    private static String shown(Address address) {
        if (address.host().isEmpty()) {
            return address.mailbox()
                    .map(group -> DecodedText.ofHeader(group) + ":")
                    .orElse(";");
        }
        String mailbox = DecodedText.ofHeader(
                address.mailbox().orElse("") + "@" + address.host().orElse(""));
        return address.name()
                .map(name -> DecodedText.ofHeader(name) + " <" + mailbox + ">")
                .orElse(mailbox);
    }

    boolean bodyContains(Wanted text) {
        MimePart message = content.root();
        // In one computation: between two, it would wait with a text that is not counted yet.
        return Turns.whole(() -> LinearText.contains(body(message), text.inBody));
    }

    boolean contains(Wanted text) {
        // A name or an address is mostly in the fields of the summary, which spares reading the message.
        // A text of several lines is not looked for there, for other fields may stand between them in the message.
        return content.storedFields()
                        .filter(fields -> !text.inHeader.contains("\n") && headersContain(MimePart.of(fields), text))
                        .isPresent()
                || headersContain(content.root(), text)
                || bodyContains(text);
    }

    private static boolean headersContain(MimePart message, Wanted text) {
        return Turns.whole(() -> LinearText.contains(line(MessageText.headers(message)), text.inHeader));
    }

    /** The day in the Date field, in the zone it was written in (RFC 9051 §6.4.4). */
    Optional<LocalDate> sentDay() {
        return content.envelope().date().flatMap(SentDate::day);
    }

    /** The memory of what it has read so far. */
    long heapOctets() {
        return body == null ? 0 : (long) Character.BYTES * body.length();
    }

    private String body(MimePart message) {
        if (body == null) {
            body = flowing(MessageText.body(message));
        }
        return body;
    }

    /** Header text with one blank between words: mail programs fold a line with a tab or with several blanks. */
    private static String line(String text) {
        return withSingleBlanks(LinearText.folded(text), letter -> letter == ' ' || letter == '\t');
    }

    /** Body text with one blank between words, wherever its lines were broken, and without soft hyphens. */
    private static String flowing(String text) {
        return withSingleBlanks(
                LinearText.folded(text).replace(SOFT_HYPHEN, ""),
                letter -> Character.isWhitespace(letter) || Character.isSpaceChar(letter));
    }

    /** A regular expression took a sixth of the time of searching a message. */
    private static String withSingleBlanks(String text, IntPredicate isBlank) {
        char[] letters = text.toCharArray();
        int length = 0;
        for (char letter : letters) {
            boolean isPrintableAscii = letter > ' ' && letter <= '~';
            if (isPrintableAscii || !isBlank.test(letter)) {
                letters[length++] = letter;
            } else if (length == 0 || letters[length - 1] != ' ') {
                letters[length++] = ' ';
            }
        }
        return new String(letters, 0, length);
    }
}
