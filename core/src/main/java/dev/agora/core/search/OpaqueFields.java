package dev.agora.core.search;

import java.util.BitSet;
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
    private static final BitSet BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=_-"
            .chars()
            .collect(BitSet::new, BitSet::set, BitSet::or);

    /** A shorter run of the letters of Base64 may be a word. */
    private static final int SHORTEST_RUN = 24;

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
        StringBuilder text = new StringBuilder();
        int run = 0;
        for (int at = 0; at <= value.length(); at++) {
            if (at == value.length() || !BASE64.get(value.charAt(at))) {
                text.append(at - run < SHORTEST_RUN ? value.substring(run, at) : " ");
                text.append(value, at, Math.min(at + 1, value.length()));
                run = at + 1;
            }
        }
        return text.toString();
    }
}
