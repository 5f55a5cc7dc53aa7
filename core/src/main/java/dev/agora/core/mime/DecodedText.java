package dev.agora.core.mime;

import dev.agora.core.model.LinearText;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text as a reader sees it, of octets as a message has them: encoded words and charsets decoded. Never fails. Pure. */
public final class DecodedText {
    /** What a decoder writes in place of octets that it cannot read. */
    private static final char UNREADABLE = '\uFFFD';

    private static final Charset WESTERN = Charset.forName("windows-1252");

    /** RFC 2231 §4: charset, language and text. */
    private static final Pattern EXTENDED_VALUE = Pattern.compile("(?s)(?:([^']*+)'[^']*+')?(.*)");

    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final int HEXADECIMAL = 16;

    private DecodedText() {}

    /** Header text that has a character for each octet (RFC 2047, RFC 6532). */
    public static String ofHeader(String octets) {
        return octets.contains("=?") ? EncodedWords.decode(octets) : ofPlain(octets);
    }

    /** Header text outside of encoded words, where no charset is named. */
    static String ofPlain(String octets) {
        return isAscii(octets) ? octets : ofBody(slice(octets), "");
    }

    /** A parameter by its name, also one in pieces, in a charset (RFC 2231) or in encoded words; empty text when it is not there. */
    public static String ofParameter(FieldValue field, String name) {
        return ofJoinedParameter(new FieldValue(field.value(), field.joined()), name);
    }

    /** The same for a field whose pieces are {@link FieldValue#joined} already, so that a reader of all its parameters joins them once. */
    public static String ofJoinedParameter(FieldValue joined, String name) {
        String extended = joined.parameter(name + "*");
        Matcher parts = EXTENDED_VALUE.matcher(extended);
        if (extended.isEmpty() || !parts.matches()) {
            return ofHeader(joined.parameter(name));
        }
        String octets = ESCAPE.matcher(parts.group(2))
                .replaceAll(escape ->
                        Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), HEXADECIMAL))));
        return parts.group(1) == null ? ofHeader(octets) : ofBody(slice(octets), parts.group(1));
    }

    /**
     * Body text in a charset by its name, in UTF-8 when that is empty or unknown. What should be UTF-8 and mostly is not, is read as windows-1252; a few bad octets, or a cut
     * within a character, spoil only themselves.
     */
    public static String ofBody(Slice octets, String charset) {
        if (Utf7.isNamed(charset)) {
            return Utf7.decode(ofBody(octets, ""));
        }
        byte[] bytes = octets.toByteArray();
        Charset named = MailCharsets.of(charset, bytes).orElse(StandardCharsets.UTF_8);
        String text = new String(bytes, named);
        boolean isWestern = named.equals(StandardCharsets.UTF_8) && isMostlyUnreadable(text) && !isIn(named, bytes);
        return isWestern ? new String(bytes, WESTERN) : text;
    }

    /** A name or a password: in UTF-8, or else in windows-1252, as some clients send them (RFC 7617 §B.2). */
    public static String ofLogin(byte[] octets) {
        return new String(octets, isIn(StandardCharsets.UTF_8, octets) ? StandardCharsets.UTF_8 : WESTERN);
    }

    /** Whether the charset is known, and all octets are text in it. */
    public static boolean isClean(Slice octets, String charset) {
        if (Utf7.isNamed(charset)) {
            return isIn(StandardCharsets.US_ASCII, octets.toByteArray())
                    && ofBody(octets, charset).indexOf(UNREADABLE) < 0;
        }
        byte[] bytes = octets.toByteArray();
        return MailCharsets.of(charset, bytes)
                .filter(named -> isIn(named, bytes))
                .isPresent();
    }

    /** The text with a question mark for each half of a surrogate pair, which neither JSON nor a summary can hold. Charsets, HTML and cuts all leave such halves. */
    public static String whole(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }

    /** A text in UTF-8 with a character for each octet, as header fields are kept. */
    public static String octets(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Whether a text has only characters of US-ASCII. */
    public static boolean isAscii(String octets) {
        return LinearText.isWithin(StandardCharsets.US_ASCII, octets);
    }

    /** Of the characters beyond US-ASCII. */
    static boolean isMostlyUnreadable(String text) {
        return text.indexOf(UNREADABLE) >= 0
                && 2 * text.chars().filter(letter -> letter == UNREADABLE).count()
                        > text.chars().filter(letter -> letter >= 0x80).count();
    }

    /** Whether all octets are text in a charset. */
    public static boolean isIn(Charset charset, byte[] bytes) {
        try {
            var _ = charset.newDecoder().decode(ByteBuffer.wrap(bytes));
            return true;
        } catch (CharacterCodingException other) {
            return false;
        }
    }

    static Slice slice(String octets) {
        return Slice.of(octets.getBytes(StandardCharsets.ISO_8859_1));
    }
}
