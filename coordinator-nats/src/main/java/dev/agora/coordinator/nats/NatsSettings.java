package dev.agora.coordinator.nats;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.ServerAddress;
import dev.agora.spi.support.ClientTls;
import dev.agora.spi.support.LinkedCoordinator.Bounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The coordinator's settings in their own types; those that contradict each other are refused.
 *
 * @param addresses servers, at least one
 * @param maxReconnects failed attempts in a row before the end, {@link Long#MAX_VALUE} for never
 * @param timeouts the three durations
 * @param bounds payloads in flight, and that wait for a handler
 * @param readBuffer bytes of the connection's buffers
 * @param noEcho whether own payloads stay away
 * @param login how this node says who it is
 * @param tls empty for a connection in the clear
 * @param tlsFirst whether TLS begins before the server's greeting
 */
record NatsSettings(
        List<ServerAddress> addresses,
        long maxReconnects,
        Timeouts timeouts,
        Bounds bounds,
        int readBuffer,
        boolean noEcho,
        Login login,
        Optional<SSLContext> tls,
        boolean tlsFirst) {
    private static final int DEFAULT_PORT = 4222;

    /** Durations: connecting to one server, the answer to a publish, the bound for finding a dead connection. */
    record Timeouts(Duration connection, Duration request, Duration ping) {
        /** The pause between probes: with {@link #silence} at most {@link #ping}. */
        Duration probe() {
            return ping.dividedBy(4);
        }

        /** How long the server may be silent after a probe. */
        Duration silence() {
            Duration rest = ping.minus(probe());
            return request.compareTo(rest) < 0 ? request : rest;
        }
    }

    static NatsSettings of(CoordinatorSettings settings) {
        boolean useTls = settings.flag("useTls") || settings.flag("tlsFirst");
        List<String> problems = new ArrayList<>(ClientTls.problems(settings, useTls, "set useTls to true"));
        boolean user = settings.given("authUsername").isPresent();
        boolean secret = settings.given("authSecret").isPresent();
        if (user && !secret) {
            problems.add("authUsername is set but authSecret is not; set the user's password");
        }
        if (settings.given("credentials").isPresent() && (user || secret)) {
            problems.add("credentials and authUsername or authSecret are both set; keep one way to log in");
        }
        if (!problems.isEmpty()) {
            throw CoordinatorException.config("INVALID_SETTINGS", String.join("; ", problems));
        }
        return new NatsSettings(
                settings.addresses("addresses", DEFAULT_PORT),
                settings.given("maxReconnects").map(Long::parseLong).orElse(Long.MAX_VALUE),
                new Timeouts(
                        settings.duration("timeoutConnection"),
                        settings.duration("timeoutRequest"),
                        settings.duration("pingInterval")),
                new Bounds(settings.count("capacityClient"), settings.count("capacitySubscription")),
                settings.count("capacityReadBuffer"),
                settings.flag("noEcho"),
                Login.of(settings),
                useTls ? Optional.of(ClientTls.of(settings).context()) : Optional.empty(),
                settings.flag("tlsFirst"));
    }
}
