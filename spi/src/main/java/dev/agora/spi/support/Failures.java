package dev.agora.spi.support;

import static dev.agora.spi.CoordinatorException.config;
import static dev.agora.spi.CoordinatorException.passing;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorException.Kind;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/**
 * Turns the exceptions of client libraries into messages for an operator. Pure.
 *
 * @since 1.2
 */
public final class Failures {
    private static final int MAX_CAUSES = 20;
    private static final int SHOWN_CHARS = 300;

    private Failures() {}

    /** A failure and its causes, the outermost first. */
    public static List<Throwable> causes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
    }

    /** The first of that type among a failure and its causes. */
    public static <T extends Throwable> Optional<T> cause(Throwable failure, Class<T> type) {
        return causes(failure).stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** What a failure says, on one line of at most 300 characters; the name of its class when it says nothing. */
    public static String words(Throwable failure) {
        String said = failure.getMessage();
        return said == null || said.isBlank() ? failure.getClass().getSimpleName() : bounded(said);
    }

    /** A text on one line of at most 300 characters. */
    public static String bounded(String said) {
        String line = said.strip().replaceAll("\\s+", " ");
        return line.length() <= SHOWN_CHARS ? line : line.substring(0, SHOWN_CHARS) + "…";
    }

    /**
     * What the network or TLS says of a connection that did not come about; empty when neither does. A certificate that does not serve, on either
     * side, is for the operator; a server that is absent is for time.
     *
     * @param server who was dialled, such as {@code NATS server mail1:4222}
     */
    public static Optional<CoordinatorException> connecting(Throwable failure, String server) {
        Optional<CertificateFlaw> flaw = CertificateFlaw.in(failure);
        if (flaw.isPresent()) {
            return Optional.of(config(flaw.get().kind().code(), flaw.get().told(server, ClientTls.AUTHORITIES)));
        }
        for (Throwable cause : causes(failure)) {
            String said = words(cause).toLowerCase(Locale.ROOT);
            if (cause instanceof SSLException && said.matches(".*alert.*(internal_error|user_cancel).*")) {
                return Optional.of(passing(
                        "TLS_BROKEN_OFF",
                        server + " broke the TLS handshake off: " + words(cause) + "; tried again. See its log"));
            }
            if (cause instanceof SSLException && said.contains("alert")) {
                return Optional.of(config(
                        "TLS_REFUSED",
                        server + " ended the TLS handshake: " + words(cause)
                                + "; where it asks for a client's certificate, give " + ClientTls.CERTIFICATE + " and "
                                + ClientTls.KEY + " *** of an authority that it trusts, and not expired"));
            }
            if (cause instanceof UnknownHostException) {
                return Optional.of(passing(
                        "HOST_UNKNOWN",
                        server + " has a name that does not resolve; tried again. Check the name and the DNS"));
            }
            if (cause instanceof ConnectException && said.contains("timed out")) {
                return Optional.of(
                        passing(
                                "SERVER_UNREACHABLE",
                                server
                                        + " does not answer; tried again. Is its machine running, and does a firewall let the connection through?"));
            }
            if (cause instanceof ConnectException) {
                return Optional.of(passing(
                        "SERVER_UNREACHABLE",
                        server + " refuses the connection; tried again. Is it running, and is this its port?"));
            }
        }
        return Optional.empty();
    }

    /** One failure for several servers that were tried: of kind CONFIG when any calls for the operator. */
    public static CoordinatorException ofAll(List<CoordinatorException> failures) {
        CoordinatorException worst = failures.stream()
                .filter(failure -> failure.kind() == Kind.CONFIG)
                .findFirst()
                .orElseGet(failures::getFirst);
        return failures.size() == 1
                ? worst
                : new CoordinatorException(
                        worst.kind(),
                        worst.code(),
                        failures.stream().map(Throwable::getMessage).distinct().collect(Collectors.joining("; ")),
                        worst);
    }
}
