package dev.agora.core.config.load;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;

/** Turns a setting into the address that a listener binds. */
final class ListenAddress {
    private static final String ALL = "::";
    private static final String ALL_OF_IPV4 = "0.0.0.0";

    private ListenAddress() {}

    /** The same; of {@code ::}, all addresses, those of IPv4 where the system has no IPv6, as in most containers. */
    static String of(String setting) {
        return setting.equals(ALL) && !hasIpv6() ? ALL_OF_IPV4 : setting;
    }

    private static boolean hasIpv6() {
        try (SocketChannel possible = SocketChannel.open(StandardProtocolFamily.INET6)) {
            return possible.isOpen();
        } catch (UnsupportedOperationException | IOException none) {
            return false;
        }
    }
}
