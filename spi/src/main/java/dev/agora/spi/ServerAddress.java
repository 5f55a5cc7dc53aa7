package dev.agora.spi;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The host and port of a server.
 *
 * @param host name or address, IPv6 without brackets
 * @param port TCP port, 1 to 65535
 * @since 1.2
 */
public record ServerAddress(String host, int port) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern FORM = Pattern.compile(
            "(?:[A-Za-z][A-Za-z0-9+]*://)?(?:\\[([0-9A-Fa-f:.%]+)]|([A-Za-z0-9._-]+))(?::(\\d{1,5}))?/?");

    /** Checks the port. */
    public ServerAddress {
        if (host.isEmpty() || port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("no address of a server: '" + host + "' port " + port);
        }
    }

    /**
     * Reads {@code host}, {@code host:port} or {@code [v6]:port}, with or without a scheme before it; empty when it is none of them.
     *
     * @param defaultPort the port when none is given
     */
    public static Optional<ServerAddress> parse(String text, int defaultPort) {
        Matcher matcher = FORM.matcher(text.strip());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        int port = matcher.group(3) == null ? defaultPort : Integer.parseInt(matcher.group(3));
        String host = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
        return port < 1 || port > MAX_PORT ? Optional.empty() : Optional.of(new ServerAddress(host, port));
    }

    /** {@code host:port}, as an operator writes it. */
    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
