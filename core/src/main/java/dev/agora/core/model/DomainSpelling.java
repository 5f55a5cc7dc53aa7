package dev.agora.core.model;

import java.net.IDN;
import java.util.Optional;

/** Turns the domain of an address from Unicode into ASCII ({@code xn--}), or back. Pure. Source: RFC 5890 §2.3.2.1. */
public final class DomainSpelling {
    /** RFC 5321 §4.5.3.1.2. The JDK takes quadratic time for a long text. */
    private static final int LONGEST_DOMAIN = 255;

    private DomainSpelling() {}

    /**
     * The same address with the other spelling of its domain. Empty when there is none, and when that spelling does not lead back: the JDK's rules of
     * 2003 turn faß.example into fass.example, which is another domain today.
     *
     * @param address in lower case
     */
    public static Optional<String> other(String address) {
        int begin = address.lastIndexOf('@') + 1;
        String domain = address.substring(begin);
        if (domain.length() > LONGEST_DOMAIN) {
            return Optional.empty();
        }
        try {
            String other = turn(domain);
            return !other.equals(domain) && turn(other).equals(domain)
                    ? Optional.of(address.substring(0, begin) + other)
                    : Optional.empty();
        } catch (RuntimeException noDomain) { // The JDK throws no narrower type for a label that is too long.
            return Optional.empty();
        }
    }

    /** The address in ASCII, if only its domain is in Unicode; else as it is. Many MTAs take no other (RFC 6531 §3.2). */
    public static String plain(String address) {
        int begin = address.lastIndexOf('@') + 1;
        return other(LinearText.lower(address.substring(begin)))
                .map(domain -> address.substring(0, begin) + domain)
                .filter(spelling -> spelling.chars().allMatch(character -> character < 0x80))
                .orElse(address);
    }

    /** The domain of an address, in ASCII if it can be: for the right side of a Message-ID. */
    public static String plainDomain(String address) {
        return plain("@" + address.substring(address.lastIndexOf('@') + 1)).substring(1);
    }

    private static String turn(String domain) {
        String ascii = IDN.toASCII(domain, IDN.ALLOW_UNASSIGNED);
        return ascii.equals(domain) ? IDN.toUnicode(domain, IDN.ALLOW_UNASSIGNED) : ascii;
    }
}
