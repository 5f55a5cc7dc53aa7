package dev.agora.core.node.coordinator;

import dev.agora.core.config.ClusterConfig;
import dev.agora.core.model.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Picks the addresses at which the peer-to-peer coordinator is reached and listens; for port 0 it takes a free port. */
public final class BusPort {
    private static final Logger log = LoggerFactory.getLogger(BusPort.class);

    private BusPort() {}

    /** The advertised host with {@code cluster.bus-port}, or with a free port when that is 0. */
    public static HostPort of(ClusterConfig cluster) throws IOException {
        int port = cluster.busPort().number();
        return new HostPort(cluster.advertiseAddr(), port == 0 ? free() : port);
    }

    /** A port that nobody listens on now. */
    static int free() throws IOException {
        try (ServerSocket probe = new ServerSocket(0)) {
            return probe.getLocalPort();
        }
    }

    /**
     * Where to listen in order to be reached at {@code advertised}: there, or else at {@code cluster.bind-addr}. Behind NAT the advertised address is not this
     * machine's, and Debian resolves a machine's own name to 127.0.1.1. A name with several addresses counts as not reached, because the
     * coordinator and its peers might pick different ones. May wait for DNS.
     */
    public static HostPort listening(HostPort advertised, String bindAddr) {
        try {
            InetAddress[] all = InetAddress.getAllByName(advertised.host());
            InetAddress address = all[0];
            boolean isReached = address.isLoopbackAddress()
                    ? address.getHostAddress().equals(advertised.host())
                    : NetworkInterface.getByInetAddress(address) != null;
            if (isReached && all.length == 1) {
                return advertised;
            }
        } catch (IOException unknown) {
            log.debug(
                    "{} is not known here yet, so the coordinator listens on {}", advertised.host(), bindAddr, unknown);
        }
        return new HostPort(bindAddr, advertised.port());
    }
}
