package dev.agora.core.search;

import java.util.regex.Pattern;

/**
 * The header fields in which mail servers put signatures and other Base64. Nearly each message has kilobytes of that, and as words it would be most of
 * the index. Pure. See ADR 121.
 */
final class OpaqueFields {
    private static final Pattern FIELDS = Pattern.compile(
            "(?i)(?:dkim|domainkey|arc|autocrypt|ironport|ui-outboundreport|x-(?:google|gm|sg|ymail|message-info)"
                    + "|x-(?:microsoft|ms-exchange)-antispam)(?:-|$)");

    /** RFC 4648 §4 and §5. A table, because the processor cannot predict comparisons of random letters. */
    private static final boolean[] BASE64 = new boolean[128];

    /** A shorter run of the letters of Base64 may be a word. */
    private static final int SHORTEST_RUN = 24;

    static {
        for (char letter = 0; letter < BASE64.length; letter++) {
            BASE64[letter] = Character.isLetterOrDigit(letter) || "+/=_-".indexOf(letter) >= 0;
        }
    }

    private OpaqueFields() {}

    /** Whether the index may lack a part of the header fields of this name, so that a search in them must read the messages. */
    static boolean include(String name) {
        return FIELDS.matcher(name).lookingAt();
    }

    /** The decoded value of a header field, with a blank in place of each long run of Base64 if the field is one of these. */
    static String readable(String name, String value) {
        if (!include(name)) {
            return value;
        }
        // A regular expression took a fifth of the time of indexing a message.
        char[] letters = value.toCharArray();
        int length = 0;
        int run = 0;
        for (char letter : letters) {
            run = letter < BASE64.length && BASE64[letter] ? run + 1 : 0;
            if (run < SHORTEST_RUN) {
                letters[length++] = letter;
            } else if (run == SHORTEST_RUN) {
                length -= SHORTEST_RUN - 1;
                letters[length++] = ' ';
            }
        }
        return new String(letters, 0, length);
    }
}
