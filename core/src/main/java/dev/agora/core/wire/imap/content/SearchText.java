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
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The text of a message as a reader sees it and as the search index has it, in small letters. Confined to one search. */
final class SearchText {
    private static final int MOST_FIELDS = 64;
    private static final Pattern MARKS = Pattern.compile("[\"<>()]");
    private static final char SOFT_HYPHEN = 0xAD;
    private static final Pattern BLANKS = Pattern.compile("[ \\t]{2,}+|\\t");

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
        HeaderBlock header = content.fields(List.of(field));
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
        return LinearText.contains(body(), text.inBody);
    }

    boolean contains(Wanted text) {
        // A name or an address is mostly in the header, which spares the file of a large message.
        return content.storedHeader()
                        .filter(header -> headersContain(MimePart.of(header), text))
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

    private String body() {
        if (body == null) {
            MimePart message = content.root();
            body = Turns.whole(() -> flowing(MessageText.body(message)));
        }
        return body;
    }

    /** Header text with one blank between words: mail programs fold a line with a tab or with several blanks. */
    private static String line(String text) {
        return BLANKS.matcher(LinearText.folded(text)).replaceAll(" ");
    }

    /** Body text with one blank between words, wherever its lines were broken, and without soft hyphens. */
    private static String flowing(String text) {
        char[] letters = LinearText.folded(text).toCharArray();
        int length = 0;
        for (char letter : letters) {
            boolean isPrintableAscii = letter > ' ' && letter <= '~';
            boolean isBlank = !isPrintableAscii && (Character.isWhitespace(letter) || Character.isSpaceChar(letter));
            if (isBlank ? length == 0 || letters[length - 1] != ' ' : letter != SOFT_HYPHEN) {
                letters[length++] = isBlank ? ' ' : letter;
            }
        }
        return new String(letters, 0, length);
    }
}
