package dev.agora.core.push;

import dev.agora.core.runtime.Hosts;
import dev.agora.core.security.AddressRange;
import dev.agora.core.security.AddressRanges;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;

/**
 * Resolves the host of a push URL and refuses addresses on this node's own networks, which a user must not reach
 * through it. The address that was checked is the one that is connected. Safe for all threads. Source: RFC 6890.
 */
final class PushTargets extends SystemDefaultDnsResolver {
    private static final AddressRanges PRIVATE = AddressRanges.parse(List.of(
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "224.0.0.0/3",
            "::/96",
            "64:ff9b::/32",
            "2001::/32",
            "2002::/16",
            "fc00::/7",
            "fe80::/10",
            "fec0::/10",
            "ff00::/8"));

    /** NAT64 passes these on to the IPv4 address in their last four octets (RFC 6052 §2.1). */
    private static final AddressRange TRANSLATED = AddressRange.parse("64:ff9b::/96");

    /** Each holds one of the 256 threads that carry all sessions, for as long as a user's name server is silent. */
    private static final int MOST_LOOKUPS = 64;

    private final Semaphore lookups = new Semaphore(MOST_LOOKUPS);
    private final AddressRanges allowed;
    private final Supplier<Set<String>> members;

    /** @param allowed ranges that may be reached all the same; {@code members} gives the addresses of the cluster */
    PushTargets(AddressRanges allowed, Supplier<Set<String>> members) {
        this.allowed = allowed;
        this.members = members;
    }

    @Override
    public InetAddress[] resolve(String host) throws UnknownHostException {
        InetAddress[] found = lookUp(host);
        InetAddress[] open = Arrays.stream(found).filter(this::isOpen).toArray(InetAddress[]::new);
        if (open.length == 0) {
            throw new UnknownHostException(
                    host + " is " + found[0].getHostAddress() + ", a private address that push.allow does not name");
        }
        return open;
    }

    private InetAddress[] lookUp(String host) throws UnknownHostException {
        if (!lookups.tryAcquire()) {
            throw new UnknownHostException(host + " is not looked up: " + MOST_LOOKUPS + " others wait for DNS");
        }
        try {
            return super.resolve(host);
        } finally {
            lookups.release();
        }
    }

    boolean isOpen(InetAddress given) {
        InetAddress address = TRANSLATED.contains(given) ? translated(given) : unmapped(given);
        return allowed.contains(address)
                || allowed.contains(given)
                || (!PRIVATE.contains(address) && members.get().stream().noneMatch(member -> isAt(member, address)));
    }

    /** A member may have a name, and IPv6 addresses have many spellings. */
    private static boolean isAt(String member, InetAddress address) {
        return Hosts.addresses(member).contains(address);
    }

    /** Java reads a single number as a whole IPv4 address. */
    private static InetAddress translated(InetAddress address) {
        return InetAddress.ofLiteral(
                Integer.toUnsignedString(ByteBuffer.wrap(address.getAddress()).getInt(12)));
    }

    /** An AAAA record can give an IPv4 address in the form of IPv6, and a connection then goes to that address (RFC 4291 §2.5.5.2). */
    private static InetAddress unmapped(InetAddress address) {
        return InetAddress.ofLiteral(address.getHostAddress());
    }
}
