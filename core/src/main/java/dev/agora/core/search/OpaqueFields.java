package dev.agora.core.search;

import java.util.regex.Pattern;

/**
 * The header fields in which mail servers put signatures and other Base64. Nearly each message has kilobytes of that, and as words it would be most of
 * the index. Pure. See ADR 121.
 */
public final class OpaqueFields {
    private static final Pattern FIELDS = Pattern.compile(
            "(?i)(?:dkim|domainkey|arc|autocrypt|ironport|ui-outboundreport|x-(?:google|gm|sg|ymail|message-info)"
                    + "|x-(?:microsoft|ms-exchange)-antispam)(?:-|$)");

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=_-]{24,}+");

    private OpaqueFields() {}

    /** Whether the index may lack a part of the header fields of this name, so that a search in them must read the messages. */
    public static boolean include(String name) {
        return FIELDS.matcher(name).lookingAt();
    }

    /** The decoded value of a header field, with a blank in place of each long run of Base64 if the field is one of these. */
    static String readable(String name, String value) {
        return include(name) ? BASE64.matcher(value).replaceAll(" ") : value;
    }
}
