package dev.agora.coordinator.nats;

import static dev.agora.spi.CoordinatorException.config;
import static dev.agora.spi.CoordinatorException.passing;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import dev.agora.spi.Payload;
import dev.agora.spi.ServerAddress;
import dev.agora.spi.support.Failures;
import dev.agora.spi.support.PortProbe;
import dev.agora.spi.support.PortProbe.Finding;
import io.nats.client.AuthenticationException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the client library's errors into messages for an operator. */
final class NatsErrors {
    private static final String CLIENT_PORT =
            "is this the client port of a NATS server, usually 4222? If it begins with TLS, set tlsFirst";

    private NatsErrors() {}

    /** Why no connection to one server came about. */
    static CoordinatorException connecting(Attempt attempt, Exception thrown, NatsSettings settings) {
        String where = "NATS server " + attempt.address();
        String serverError = attempt.serverError();
        if (thrown instanceof AuthenticationException || isLogin(serverError)) {
            return config(
                    "WRONG_CREDENTIALS",
                    where + " refuses " + settings.login().shown() + ": "
                            + (serverError == null ? Failures.words(thrown) : serverError)
                            + "; mend the login here or the user on the server");
        }
        List<Exception> all =
                Stream.concat(attempt.failures().stream(), Stream.of(thrown)).toList();
        String said = all.stream()
                .flatMap(failure -> Failures.causes(failure).stream())
                .map(Failures::words)
                .collect(Collectors.joining(" / "));
        if (said.contains("SSL required by server")) {
            return config("TLS_REQUIRED", where + " takes TLS connections only; set useTls to true");
        }
        if (said.contains("SSL connection wanted by client")) {
            return config(
                    "TLS_NOT_OFFERED",
                    where + " offers no TLS but useTls is true; configure tls on the server or set useTls to false");
        }
        if (settings.tlsFirst() && said.contains("unrecognized SSL message")) {
            return config("TLS_NOT_FIRST", where + " greets in the clear; set tlsFirst to false, and useTls to true");
        }
        return all.stream()
                .flatMap(failure -> Failures.connecting(failure, where).stream())
                .min(Comparator.comparing(failure -> failure.kind() != Kind.CONFIG))
                .orElseGet(() -> unclear(attempt, said, where, settings));
    }

    /** Neither refused nor unknown: what is at the port tells what to mend. */
    private static CoordinatorException unclear(Attempt attempt, String said, String where, NatsSettings settings) {
        String late = settings.timeouts().connection().toMillis() + " ms";
        Finding finding = PortProbe.look(attempt.address(), "PING\r\n\r\n");
        if (finding instanceof Finding.Speaking(String line) && !line.startsWith("INFO ")) {
            return config(
                    "NOT_NATS",
                    where + " is no NATS server: it says '" + line
                            + "'; set addresses to the client port, usually 4222 (8222 is the monitoring page). If it begins with TLS, set tlsFirst");
        }
        String seen = switch (finding) {
            case Finding.Closing() ->
                "accepts the connection and closes it; " + CLIENT_PORT + ". Else see the server's log";
            case Finding.Silent() ->
                "accepts the connection and says nothing within " + late + "; " + CLIENT_PORT + ". Is it frozen?";
            case Finding.Speaking _ ->
                "greets and does not take the connection ("
                        + Failures.bounded(Objects.requireNonNullElse(attempt.serverError(), said))
                        + "); has it reached max_connections? Else see the server's log";
            case Finding.Nobody _ ->
                "does not answer within " + late + " (" + Failures.bounded(said)
                        + "); is it running, and does a firewall swallow the connection?";
        };
        return passing("SERVER_UNREACHABLE", where + " " + seen);
    }

    /** Why a connection is given up that the server had taken. */
    static CoordinatorException ended(Attempt attempt, NatsSettings settings) {
        String refused = attempt.subscribeRefused();
        String said = refused == null ? attempt.serverError() : refused;
        long silence = settings.timeouts().silence().toMillis();
        String why =
                said == null ? "it was closed, or silent for " + silence + " ms" : "the server said '" + said + "'";
        return passing(
                "NOT_CONNECTED",
                "the connection to NATS server " + attempt.address() + " ended: " + why + "; it is dialled again");
    }

    /** The server does not let this node use the topic. */
    static CoordinatorException noRight(ServerAddress address, String topic, String said) {
        return config(
                "NO_RIGHT",
                "NATS server " + address + " says '" + Failures.bounded(said)
                        + "'; grant this login the right to publish and to subscribe to '" + topic + "'");
    }

    /** The server takes less than a payload of core. */
    static CoordinatorException smallPayloads(ServerAddress address, long limit) {
        return config(
                "MAX_PAYLOAD_TOO_SMALL",
                "max_payload of NATS server " + address + " is " + limit
                        + " bytes, larger payloads are refused; raise it there to at least " + Payload.MAX_BYTES);
    }

    private static boolean isLogin(@Nullable String said) {
        String lower = said == null ? "" : said.toLowerCase(Locale.ROOT);
        return lower.contains("authorization violation")
                || (lower.contains("authentication") && !lower.contains("timeout"));
    }
}
