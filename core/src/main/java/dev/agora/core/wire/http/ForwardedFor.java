package dev.agora.core.wire.http;

import dev.agora.core.security.AddressRanges;
import java.net.InetAddress;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the client of a request that came through HTTP proxies. Immutable.
 *
 * @param peer the other end of the connection
 * @param proxies the addresses whose {@code X-Forwarded-For} is believed
 */
record ForwardedFor(InetAddress peer, AddressRanges proxies) {
    /** As Microsoft's proxies write it: {@code 192.0.2.7:51234} or {@code [2001:db8::7]:51234}. */
    private static final Pattern WITH_PORT = Pattern.compile("^(\\[[^]]*+]|[^:]*+):[0-9]+$");

    private static final List<InetAddress> LOCALHOST =
            List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1"));

    /** Each proxy adds its client at the end, so the last address that is no proxy's is the client. The client itself may have written all before it. */
    InetAddress client(HttpRequest request) {
        String[] hops = String.join(",", request.fields().getOrDefault("X-Forwarded-For", List.of()))
                .split(",", -1);
        InetAddress client = peer;
        for (int hop = hops.length - 1; hop >= 0 && isProxy(client); hop--) {
            try {
                client = InetAddress.ofLiteral(
                        WITH_PORT.matcher(hops[hop].strip()).replaceFirst("$1"));
            } catch (IllegalArgumentException noAddress) {
                return client; // This proxy names nobody, and so speaks for itself.
            }
        }
        return client;
    }

    /** A proxy that is pointed at {@code localhost} uses both families in turn. Its clients would count as this machine, which is never blocked. */
    private boolean isProxy(InetAddress address) {
        return proxies.contains(address)
                || (LOCALHOST.contains(address) && LOCALHOST.stream().anyMatch(proxies::contains));
    }
}
