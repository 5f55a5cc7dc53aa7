package dev.agora.core.certificate.acme;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.certificate.acme.Suggestion.Window;
import dev.agora.core.config.AcmeConfig;
import dev.agora.core.config.Secrets;
import dev.agora.core.crypto.TrustAnchors;
import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URL;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Login;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.RenewalInfo;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.connector.Connection;
import org.shredzone.acme4j.connector.DefaultConnection;
import org.shredzone.acme4j.connector.HttpConnector;
import org.shredzone.acme4j.connector.NetworkSettings;
import org.shredzone.acme4j.connector.Resource;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeLazyLoadingException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.shredzone.acme4j.provider.GenericAcmeProvider;

/** The ACME server of the settings. Blocks; for one run of the task. */
final class AcmeServer implements AutoCloseable {
    private static final Duration LONGEST_REQUEST = Duration.ofMinutes(2);
    private static final URI SERVER_INTERNAL = URI.create("urn:ietf:params:acme:error:serverInternal");

    private final AcmeConfig settings;
    private final Duration longestRequest;
    private final Session session;

    /** Whether a request took too long. Published by the timer to the thread of the task. */
    private volatile boolean isLate;

    /** Connects to nobody yet. @throws AcmeFailure when {@code acme.trust} cannot be used */
    AcmeServer(AcmeConfig settings) throws AcmeFailure {
        this(settings, LONGEST_REQUEST);
    }

    /** The same with another limit for a request and its whole answer. */
    AcmeServer(AcmeConfig settings, Duration longestRequest) throws AcmeFailure {
        this.settings = settings;
        this.longestRequest = longestRequest;
        Optional<SSLContext> trust = settings.trust().isPresent()
                ? Optional.of(trusting(settings.trust().get()))
                : Optional.empty();
        this.session = new Session(settings.directory(), new Provider(trust));
    }

    /** Connects with the operator's authorities where there are some. */
    private final class Provider extends GenericAcmeProvider {
        private final Optional<SSLContext> trust;

        Provider(Optional<SSLContext> trust) {
            this.trust = trust;
        }

        @Override
        public java.net.http.HttpClient createHttpClient(NetworkSettings network) {
            var client = java.net.http.HttpClient.newBuilder()
                    .followRedirects(java.net.http.HttpClient.Redirect.NORMAL)
                    .connectTimeout(network.getTimeout())
                    .proxy(network.getProxySelector());
            trust.ifPresent(client::sslContext);
            return client.build();
        }

        @Override
        public Connection connect(URI server, NetworkSettings network, java.net.http.HttpClient client) {
            return new TimedConnection(createHttpConnector(network, client));
        }
    }

    /** One request with a deadline. The library's timeout ends with the header of the answer, so a body that stalls would hold the task for ever. */
    private final class TimedConnection extends DefaultConnection {
        private final CompletableFuture<Void> deadline;
        private boolean fetchesNonce;

        TimedConnection(HttpConnector connector) {
            super(connector);
            this.deadline = CompletableFuture.runAsync(
                    () -> {
                        isLate = true;
                        connector.getHttpClient().shutdownNow();
                    },
                    CompletableFuture.delayedExecutor(longestRequest.toMillis(), TimeUnit.MILLISECONDS));
        }

        /** The library does this within a signed request, and closes the connection in between. */
        @Override
        public void resetNonce(Session of) throws AcmeException {
            fetchesNonce = true;
            try {
                super.resetNonce(of);
            } finally {
                fetchesNonce = false;
            }
        }

        /** Agora follows no link. The library's version 4.0 fails on a field that has several, also in the answer that brings the certificate. */
        @Override
        public Collection<URL> getLinks(String relation) {
            return List.of();
        }

        @Override
        public void close() {
            if (!fetchesNonce) {
                deadline.cancel(false);
            }
            super.close();
        }
    }

    private static SSLContext trusting(Path file) throws AcmeFailure {
        try {
            return TrustAnchors.client(TrustAnchors.manager(TrustAnchors.read(file)));
        } catch (IOException | GeneralSecurityException unreadable) {
            throw new AcmeFailure("acme.trust = " + file + " cannot be used: " + unreadable);
        }
    }

    /** Finds the account of a key, or makes one. */
    Login login(AcmeKey account) throws AcmeException {
        AccountBuilder builder = new AccountBuilder().agreeToTermsOfService().useKeyPair(account.pair());
        settings.email().ifPresent(builder::addEmail);
        settings.eabKid()
                .ifPresent(kid -> builder.withKeyIdentifier(
                        kid, settings.eabHmacKey().orElseThrow().reveal()));
        return builder.createLogin(session);
    }

    /** Whether the server says when certificates should be renewed. */
    boolean suggestsRenewals() throws AcmeException {
        return session.resourceUrlOptional(Resource.RENEWAL_INFO).isPresent();
    }

    /**
     * The renewal window that the server suggests for a certificate (RFC 9773 §4).
     *
     * @param ask when it wants to be asked again; empty when it does not say
     */
    record Told(Optional<Window> window, Optional<Instant> ask) {}

    /** Asks for it. Who asks is not told, so an account is not needed. */
    Told renewal(KeyedChain chain, AcmeKey any) throws AcmeFailure {
        try {
            if (!suggestsRenewals()) {
                return new Told(Optional.empty(), Optional.empty());
            }
            RenewalInfo info =
                    session.login(settings.directory().toURL(), any.pair()).bindRenewalInfo(chain.own());
            Optional<Instant> ask = info.fetch();
            Window window = new Window(
                    info.getSuggestedWindowStart().truncatedTo(ChronoUnit.MILLIS),
                    info.getSuggestedWindowEnd().truncatedTo(ChronoUnit.MILLIS));
            return new Told(Optional.of(window), ask);
        } catch (AcmeException | IOException | RuntimeException failed) {
            throw failure(failed);
        }
    }

    /** Whether the server blames itself, which says nothing about what it was asked (RFC 8555 §6.7). */
    static boolean isInternalError(Exception failed) {
        return failed instanceof AcmeServerException refused
                && refused.getType().equals(SERVER_INTERNAL);
    }

    /** Says what an error of the library means. */
    AcmeFailure failure(Exception failed) {
        Throwable cause = failed instanceof AcmeLazyLoadingException ? failed.getCause() : failed;
        String host = settings.directory().getHost();
        if (isLate) {
            return new AcmeFailure(
                    host + " is too slow: its answer did not end within " + longestRequest.toSeconds() + " s",
                    cause,
                    Optional.empty());
        }
        return switch (cause) {
            case AcmeFailure known -> known;
            case AcmeNetworkException lost ->
                new AcmeFailure(host + " cannot be reached from this node: " + reason(lost), lost, Optional.empty());
            case AcmeRateLimitedException busy ->
                new AcmeFailure(
                        host + " takes no more orders for now: " + words(busy.getProblem()),
                        busy,
                        busy.getRetryAfter());
            case AcmeServerException refused ->
                new AcmeFailure(host + " refused: " + words(refused.getProblem()), refused, Optional.empty());
            case AcmeException other ->
                new AcmeFailure(
                        Secrets.withoutQuery(settings.directory().toString())
                                + " does not answer as an ACME server should (" + other.getMessage()
                                + "): look at acme.directory, and whether the authority is down",
                        other,
                        Optional.empty());
            case null, default -> new AcmeFailure(host + " was asked in vain: " + cause, cause, Optional.empty());
        };
    }

    private static String reason(AcmeNetworkException lost) {
        Throwable root = Causes.root(lost);
        return switch (root) {
            case CertPathBuilderException _ ->
                "nobody whom this node trusts vouches for it; if the server is your own, name its authority in acme.trust";
            case UnresolvedAddressException _ -> "its name is not found; look at acme.directory and this node's DNS";
            case ClosedChannelException _, ConnectException _ ->
                "it takes no connection; look at acme.directory and the firewall";
            default -> String.valueOf(root);
        };
    }

    /** What a server wrote of a problem, with what it wrote of single names. */
    static String words(Problem problem) {
        return Stream.concat(Stream.of(problem), problem.getSubProblems().stream())
                .map(part ->
                        part.getIdentifier().map(name -> name.getValue() + ": ").orElse("")
                                + part.getDetail()
                                        .or(part::getTitle)
                                        .orElse(part.getType().toString()))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    @Override
    public void close() {
        if (session.hasDirectory()) {
            session.getHttpClient().shutdownNow();
        }
    }
}
