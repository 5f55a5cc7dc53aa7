package dev.agora.core.model;

import java.util.regex.Pattern;

/** Writes an IP address where SMTP expects a domain. Pure. Source: RFC 5321 §4.1.3. */
public final class AddressLiteral {
    private static final Pattern IPV4 = Pattern.compile("[0-9.]+");
    /** An address literal has no place for the zone of an IPv6 address. */
    private static final Pattern ZONE_AND_BRACKETS = Pattern.compile("%.*|[\\[\\]]");

    private AddressLiteral() {}

    /** The literal of an address, such as {@code [192.0.2.1]} or {@code [IPv6:2001:db8::1]}. A host name stays as it is. */
    public static String of(String host) {
        if (host.contains(":")) {
            return "[IPv6:" + ZONE_AND_BRACKETS.matcher(host).replaceAll("") + "]";
        }
        return IPV4.matcher(host).matches() ? "[" + host + "]" : host;
    }
}
