package dev.agora.core.runtime;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks up host names for callers that can go on without an answer. Blocks while DNS is asked; safe for all threads. */
public final class Hosts {
    private static final Logger log = LoggerFactory.getLogger(Hosts.class);

    private Hosts() {}

    /** All addresses of a name or literal; none when it does not resolve now. */
    public static List<InetAddress> addresses(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException unknown) {
            log.debug("{} has no address now: {}", host, unknown.getMessage());
            return List.of();
        }
    }

    /** Whether a host is an address, and no name. Asks no DNS. */
    public static boolean isNumber(String host) {
        return host.matches("[0-9.]+|.*:.*");
    }
}
