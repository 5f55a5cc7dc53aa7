package dev.agora.coordinator.redis;

import dev.agora.spi.ServerAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server's address, and this node's credentials for it.
 *
 * @param host name or address, IPv6 without brackets
 * @param port TCP port
 * @param tls whether it wants TLS
 * @param account user and password
 */
record RedisServer(String host, int port, boolean tls, Account account) {
    private static final Pattern FORM =
            Pattern.compile("(?i)redis(s?)://(?:(?:([^:@\\s]*):)?([^@\\s]*)@)?([^@/\\s]+)(?:/\\d*)?");

    /** User and password; empty where there is none. */
    record Account(Optional<String> username, Optional<String> secret) {
        static final Account NONE = new Account(Optional.empty(), Optional.empty());

        @Override
        public String toString() {
            return username.orElse("default") + ":***";
        }
    }

    /** Reads {@code redis://[[user:]password@]host[:port][/]}, or {@code rediss://}; no part of it is ever repeated in a failure. */
    static RedisServer parse(String url, int defaultPort) {
        Matcher matcher = FORM.matcher(url.strip());
        Optional<ServerAddress> at = matcher.matches() && isEscaped(matcher.group(2) + ":" + matcher.group(3))
                ? ServerAddress.parse(matcher.group(4), defaultPort)
                : Optional.empty();
        return at.map(place -> new RedisServer(
                        place.host(),
                        place.port(),
                        !matcher.group(1).isEmpty(),
                        new Account(decoded(matcher, 2), decoded(matcher, 3))))
                .orElseThrow(() -> RedisSettings.refused("an address of Redis must look like redis://host:port, or"
                        + " rediss://host:port for TLS; one given has another scheme, no host, a port that is no number"
                        + " of 1 to 65535, or more than that (write special characters of a password as %XX)"));
    }

    private static boolean isEscaped(String account) {
        return !account.matches("(?s).*%(?!\\p{XDigit}{2}).*");
    }

    private static Optional<String> decoded(Matcher matcher, int group) {
        return Optional.ofNullable(matcher.group(group))
                .filter(text -> !text.isEmpty())
                .map(text -> URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    /** The same place for another user. */
    RedisServer as(Account other) {
        return new RedisServer(host, port, tls, other);
    }

    /** The same place, for logs and failures: host and port. */
    String shown() {
        return host + " port " + port + (tls ? " with TLS" : "");
    }
}
