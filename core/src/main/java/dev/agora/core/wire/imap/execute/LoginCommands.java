package dev.agora.core.wire.imap.execute;

import dev.agora.core.mime.DecodedText;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.imap.command.ImapCommand;
import dev.agora.core.wire.net.Connection;
import dev.agora.core.wire.sasl.Mechanism;
import dev.agora.core.wire.sasl.Mechanism.Step;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** LOGIN and AUTHENTICATE (RFC 9051 §6.2.2, §6.2.3). Confined to its connection. */
final class LoginCommands {
    private static final Logger log = LoggerFactory.getLogger(LoginCommands.class);
    private static final int MOST_FAILED_LOGINS = 3;
    private static final Repeats denials = new Repeats(Duration.ofSeconds(1));

    private final Client client;
    private final Connection connection;
    private @Nullable Exchange awaited;
    private int failedLogins;

    /** An AUTHENTICATE that is not over. */
    private record Exchange(String tag, Mechanism mechanism) {}

    LoginCommands(Client client) {
        this.client = client;
        this.connection = client.connection;
    }

    void login(ImapCommand.Login login) {
        if (mayLogIn(login.tag())) {
            answer(
                    login.tag(),
                    client.services.authenticator().verify(login.user(), login.password(), connection.peer()));
        }
    }

    void authenticate(ImapCommand.Authenticate authenticate) {
        String tag = authenticate.tag();
        Optional<Mechanism> mechanism = Mechanism.begin(
                authenticate.mechanism(),
                client.services.authenticator(),
                Optional.of(connection.peer()),
                client.services.sources().random());
        if (mechanism.isEmpty()) {
            client.out.tagged(
                    tag,
                    "NO [CANNOT] The mechanisms are "
                            + String.join(", ", Mechanism.names(client.services.authenticator())));
        } else if (mayLogIn(tag)) {
            Exchange exchange = new Exchange(tag, mechanism.get());
            authenticate
                    .initialResponse()
                    .ifPresentOrElse(
                            response -> respond(exchange, response.array()),
                            () -> challenge(exchange, exchange.mechanism.firstChallenge()));
        }
    }

    /** Whether the next line is no command but a response to AUTHENTICATE. */
    boolean isAwaitingResponse() {
        return awaited != null;
    }

    void response(String line) {
        Exchange exchange = Objects.requireNonNull(awaited, "no response is awaited");
        awaited = null;
        byte[] response;
        try {
            response = Base64.getDecoder().decode(line.strip());
        } catch (IllegalArgumentException cancelled) {
            client.bad(exchange.tag, "AUTHENTICATE cancelled, or its response is not base64");
            return;
        }
        respond(exchange, response);
    }

    private void respond(Exchange exchange, byte[] response) {
        switch (exchange.mechanism.respond(DecodedText.ofLogin(response))) {
            case Step.Challenge(String text) -> challenge(exchange, text);
            case Step.Done(LoginOutcome outcome) -> answer(exchange.tag, outcome);
            case Step.Malformed(String reason) -> client.bad(exchange.tag, reason);
            case Step.OtherUser _ ->
                client.out.tagged(exchange.tag, "NO [AUTHORIZATIONFAILED] Nobody may act as another user");
        }
    }

    private void challenge(Exchange exchange, String text) {
        awaited = exchange;
        client.out.continuation(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)));
    }

    private boolean mayLogIn(String tag) {
        if (client.isLoggedIn()) {
            client.bad(tag, "Already logged in");
            return false;
        }
        if (!client.isPrivate()) {
            client.out.tagged(tag, "NO [PRIVACYREQUIRED] Passwords are taken over TLS only");
            return false;
        }
        return true;
    }

    private void answer(String tag, LoginOutcome outcome) {
        switch (outcome) {
            case LoginOutcome.Accepted accepted -> {
                opened(accepted);
                client.transport.loggedIn(accepted.account());
                client.out.tagged(tag, "OK [CAPABILITY " + Capabilities.of(client) + "] Logged in");
                log.debug("imap-{} user {} logged in from {}", connection.id(), accepted.name(), connection.peer());
            }
            case LoginOutcome.Denied _ -> {
                long times = denials.next();
                if (times > 0) {
                    log.info("{} logins by IMAP were denied, the last one from {}", times, connection.peer());
                }
                client.out.tagged(tag, "NO [AUTHENTICATIONFAILED] Wrong name or password");
                if (++failedLogins >= MOST_FAILED_LOGINS) {
                    client.bye("Too many failed logins");
                }
            }
            case LoginOutcome.Unavailable unavailable ->
                client.out.tagged(tag, "NO [UNAVAILABLE] " + unavailable.reason());
        }
    }

    private void opened(LoginOutcome.Accepted accepted) {
        Sessions.Session session =
                client.services.sessions().open(new Sessions.Who("imap", accepted.account(), accepted.credential()));
        client.loggedIn(session);
        session.onEnd(_ -> {
            connection.post(client::byeIfEnded);
            connection.cutAfter(Sessions.LAST_ANSWER, session::isOpen);
        });
        // It may have been revoked after it was verified and before the session was known.
        if (!client.services.authenticator().isCurrent(accepted.account(), accepted.credential())) {
            session.end(Sessions.REVOKED);
        }
    }
}
