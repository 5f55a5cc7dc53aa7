package dev.agora.core.mime;

import java.io.ByteArrayOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decodes the encoded words of a header field, {@code =?utf-8?q?Stra=C3=9Fe?=}, for {@link DecodedText}. Reads them as mail programs write them: with blanks inside, without
 * padding, with octets unescaped, a character cut between two words. A word in an unknown charset stays as it is. Confined to its field. Source: RFC 2047, RFC 2231 §5.
 */
final class EncodedWords {
    /** Charset, language, encoding and text. The text ends before another word begins, so that no part of a field is read more than twice. */
    private static final Pattern WORD =
            Pattern.compile("=\\?([^?*\\s]++)(?:\\*[^?\\s]*+)?\\?([bBqQ])\\?((?:[^?=]|=(?!\\?[^=])|\\?(?!=))*+)\\?=");

    /** RFC 8621 §4.1.2.2: they are dropped. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cntrl}&&[^\\t]]");

    private static final int CHARSET = 1;
    private static final int ENCODING = 2;
    private static final int TEXT = 3;

    private final StringBuilder decoded = new StringBuilder();

    /** What neighbouring words of one charset have brought so far. */
    private final ByteArrayOutputStream octets = new ByteArrayOutputStream();

    private String charset = "";

    private EncodedWords() {}

    /** The field has a character for each octet. */
    static String decode(String field) {
        return new EncodedWords().read(field);
    }

    private String read(String field) {
        Matcher word = WORD.matcher(field);
        int done = 0;
        while (word.find()) {
            boolean isUtf7 = Utf7.isNamed(word.group(CHARSET));
            if (isUtf7 || MailCharsets.named(word.group(CHARSET)).isPresent()) {
                String between = field.substring(done, word.start());
                boolean isNeighbour = done > 0 && between.isBlank(); // §6.2: blanks between two words are no text.
                // The end of a word ends a run of UTF-7, so such words are not joined.
                if (isUtf7 || !isNeighbour || !charset.equalsIgnoreCase(word.group(CHARSET))) {
                    flush();
                    decoded.append(isNeighbour ? "" : DecodedText.ofPlain(between));
                    charset = word.group(CHARSET);
                }
                octets.writeBytes(octets(word));
                done = word.end();
            }
        }
        flush();
        return decoded.append(DecodedText.ofPlain(field.substring(done))).toString();
    }

    private static byte[] octets(Matcher word) {
        String text = word.group(TEXT);
        Slice octets = word.group(ENCODING).equalsIgnoreCase("B")
                ? TransferEncoding.base64(DecodedText.slice(text), Integer.MAX_VALUE)
                : TransferEncoding.quotedPrintable(
                        DecodedText.slice(text.replace('_', ' ').replace(" ", "=20")), Integer.MAX_VALUE);
        return octets.toByteArray();
    }

    private void flush() {
        if (octets.size() > 0) {
            String text = DecodedText.ofBody(Slice.of(octets.toByteArray()), charset);
            decoded.append(CONTROL.matcher(text).replaceAll(""));
            octets.reset();
        }
    }
}
