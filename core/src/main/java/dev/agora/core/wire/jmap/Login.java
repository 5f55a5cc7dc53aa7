package dev.agora.core.wire.jmap;

import dev.agora.core.mime.DecodedText;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpRequest;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/** Finds out who makes a request: by a password (RFC 7617) or a token (RFC 6750). Safe for all threads; may block. */
public record Login(Authenticator authenticator, AccessTokens tokens) {
    /** Carries the token in a URL. */
    static final String PARAMETER = "access_token";

    private static final String BEARER = "Bearer ";

    /** The user, by a password or a token for this use. @throws RequestError when there is none, or it cannot be known now */
    public User user(HttpExchange exchange, Use use) throws RequestError {
        Optional<String> token = credentials(exchange, BEARER);
        if (token.isEmpty()) {
            return byPassword(exchange);
        }
        return known(
                exchange,
                tokens.verify(token.get(), use),
                "this token is too old, or of another cluster or use, or the account's password was changed:"
                        + " 'agora account token' makes one for JMAP, and with --admin one for the administration");
    }

    private User byPassword(HttpExchange exchange) throws RequestError {
        String pair = decode(credentials(exchange, "Basic ")
                .orElseThrow(() -> RequestError.http(401, "log in with the account's address and password")));
        int colon = pair.indexOf(':');
        if (colon < 0) {
            throw RequestError.http(401, "the Authorization field has no name and password in Base64");
        }
        return known(
                exchange,
                authenticator.verify(pair.substring(0, colon), pair.substring(colon + 1), exchange.peer()),
                "wrong name or password");
    }

    /** The user of JMAP where the URL may have a token for this use, as the session object gives it. */
    User linked(HttpExchange exchange, Use use) throws RequestError {
        if (!isLinked(exchange, use)) {
            return user(exchange, Use.PROGRAM);
        }
        return known(
                exchange,
                tokens.verify(exchange.request().parameter(PARAMETER), use),
                "this URL has no token, or an old one: fetch the session object anew");
    }

    private static boolean isLinked(HttpExchange exchange, Use use) {
        HttpRequest request = exchange.request();
        // A browser adds a password that it remembers, also when another page opens the WebSocket (RFC 6455 §10.2).
        boolean needsToken = use == Use.SOCKET
                && request.field("Origin").isPresent()
                && !request.isOfOwnPage()
                && credentials(exchange, BEARER).isEmpty();
        return needsToken
                || (!request.parameter(PARAMETER).isEmpty()
                        && request.field("Authorization").isEmpty());
    }

    /** For how long the token by which {@link #user} accepted a request is still good; empty for a password. */
    public Optional<Duration> validity(HttpExchange exchange, Use use) {
        return credentials(exchange, BEARER).map(token -> tokens.validity(token, use));
    }

    /** The same for {@link #linked}. */
    Optional<Duration> linkValidity(HttpExchange exchange, Use use) {
        return isLinked(exchange, use)
                ? Optional.of(tokens.validity(exchange.request().parameter(PARAMETER), use))
                : validity(exchange, Use.PROGRAM);
    }

    /** Whether the token that {@link #linked} accepted has expired since, or its cluster key was removed. */
    boolean hasEnded(HttpExchange exchange, Use use) {
        return linkValidity(exchange, use).filter(Duration::isZero).isPresent();
    }

    /** A sender may hold the body back. @throws RequestError when the token of the head has ended meanwhile */
    void requireStillValid(HttpExchange exchange) throws RequestError {
        if (validity(exchange, Use.PROGRAM).filter(Duration::isZero).isPresent()) {
            throw ended();
        }
    }

    /** The answer to a user whose credential has ended since the head of the request, which may be a quarter of an hour ago. */
    static RequestError ended() {
        return RequestError.http(401, "the password, the token or the account has ended: log in again");
    }

    private static User known(HttpExchange exchange, LoginOutcome outcome, String denial) throws RequestError {
        User user = user(outcome, denial);
        exchange.loggedIn(user.account());
        return user;
    }

    private static Optional<String> credentials(HttpExchange exchange, String scheme) {
        return exchange.request()
                .field("Authorization")
                .filter(field -> field.regionMatches(true, 0, scheme, 0, scheme.length()))
                .map(field -> field.substring(scheme.length()).strip());
    }

    /** The user of an outcome; {@code denial} says why there is none. */
    public static User user(LoginOutcome outcome, String denial) throws RequestError {
        return switch (outcome) {
            case LoginOutcome.Accepted(var account, String name, String credential) ->
                new User(account, name, credential);
            case LoginOutcome.Denied _ -> throw RequestError.http(401, denial);
            case LoginOutcome.Unavailable(String reason) -> throw RequestError.http(503, reason);
        };
    }

    private static String decode(String base64) {
        try {
            return DecodedText.ofLogin(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException malformed) {
            return "";
        }
    }
}
