package dev.agora.core.wire.http;

import dev.agora.core.security.AddressRanges;
import java.net.InetAddress;
import java.util.List;

/**
 * Finds the client of a request that came through HTTP proxies. Immutable.
 *
 * @param peer the other end of the connection
 * @param proxies the addresses whose {@code X-Forwarded-For} is believed
 */
record ForwardedFor(InetAddress peer, AddressRanges proxies) {
    /** Each proxy adds its client at the end, so the last address that is no proxy's is the client. The client itself may have written all before it. */
    InetAddress client(HttpRequest request) {
        String[] hops = String.join(",", request.fields().getOrDefault("X-Forwarded-For", List.of()))
                .split(",", -1);
        InetAddress client = peer;
        for (int hop = hops.length - 1; hop >= 0 && proxies.contains(client); hop--) {
            try {
                client = InetAddress.ofLiteral(hops[hop].strip());
            } catch (IllegalArgumentException noAddress) {
                return client; // This proxy names nobody, and so speaks for itself.
            }
        }
        return client;
    }
}
