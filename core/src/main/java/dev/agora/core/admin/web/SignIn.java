package dev.agora.core.admin.web;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Caches;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.security.AdminRole;
import dev.agora.core.security.AppSecret;
import dev.agora.core.security.Authenticator;
import dev.agora.core.security.Authenticator.LoginOutcome;
import dev.agora.core.security.EndedSessions;
import dev.agora.core.security.ReplicatedAccounts;
import dev.agora.core.security.Requester;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpRequest;
import dev.agora.core.wire.jmap.Login;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Authenticates an administrator: by a session cookie, which is valid on all nodes, by the account's own password, or by a token for the administration.
 * Sessions and tokens end with that password. App passwords and the tokens of JMAP are for mail, and are not taken. Safe for all threads; may block.
 */
public final class SignIn {
    /** How long a link of the command line is good. */
    static final Duration LINK_VALIDITY = Duration.ofMinutes(1);

    private static final int MOST_LINKS = 1000;
    private static final String OVER = "the session is over: sign in again";

    private final Authenticator authenticator;
    private final AccessTokens tokens;
    private final EndedSessions ended;
    private final ReplicatedAccounts accounts;
    private final Supplier<String> cluster;
    private final Login login;
    /** The links that this process made and nobody has used. No other node knows them, so a link works once in the cluster. */
    private final Cache<String, Boolean> unused = Caches.builder()
            .maximumSize(MOST_LINKS)
            .expireAfterWrite(LINK_VALIDITY)
            .build();

    /** Asks for roles with each request. The cookie is named after {@code cluster}, as a browser may know several on one machine. */
    public SignIn(
            Authenticator authenticator,
            AccessTokens tokens,
            EndedSessions ended,
            ReplicatedAccounts accounts,
            Supplier<String> cluster) {
        this.authenticator = authenticator;
        this.tokens = tokens;
        this.ended = ended;
        this.accounts = accounts;
        this.cluster = cluster;
        this.login = new Login(authenticator, tokens);
    }

    /** Makes the secret of a link that signs an account in once, on this node alone. */
    public String link(AccountId account, String credential) {
        String link = tokens.issue(account, credential, Use.SIGN_IN, LINK_VALIDITY);
        unused.put(link, true);
        return link;
    }

    /** Who asks. @throws RequestError when nobody is signed in, the account has no role, or another page made the browser ask */
    Administrator require(HttpExchange exchange) throws RequestError {
        Optional<String> session = session(exchange);
        if (session.isEmpty()) {
            return administrator(login.user(exchange, Use.ADMINISTRATION));
        }
        if (!exchange.request().is("GET")) {
            requireOwnPage(exchange);
        }
        User user = Login.user(tokens.verify(session.get(), Use.SESSION), OVER);
        requireSession(exchange, user);
        return administrator(user);
    }

    /** Checks a request that {@link #require} has accepted. @throws RequestError when its token has ended or was signed out, or this node cannot tell */
    void requireSession(HttpExchange exchange, User user) throws RequestError {
        try {
            if (hasExpired(exchange)
                    || session(exchange)
                            .filter(token -> ended.contains(user.account(), token))
                            .isPresent()) {
                throw RequestError.http(401, OVER);
            }
        } catch (UnavailableException unknown) {
            throw RequestError.http(503, String.valueOf(unknown.getMessage()));
        }
    }

    /** Whether the token of a request is too old by now, or its cluster key was removed. */
    boolean hasExpired(HttpExchange exchange) {
        return session(exchange)
                .map(token -> tokens.validity(token, Use.SESSION))
                .or(() -> login.validity(exchange, Use.ADMINISTRATION))
                .filter(Duration::isZero)
                .isPresent();
    }

    /** Whether a request that {@link #require} has accepted may go on reading. */
    boolean mayStay(HttpExchange exchange, User user) {
        try {
            requireSession(exchange, user);
            return role(user) != AdminRole.NONE;
        } catch (RequestError over) {
            return false;
        }
    }

    /** The present role of somebody who signed in. It is none once the password is changed or the account disabled, and when this node cannot tell. */
    AdminRole role(User user) {
        try {
            return authenticator.recognize(user.account(), user.credential()) instanceof LoginOutcome.Accepted
                    ? accounts.role(user.account())
                    : AdminRole.NONE;
        } catch (UnavailableException unknown) {
            return AdminRole.NONE;
        }
    }

    /** Who asks for a call that needs one of these roles; empty when she has none of them by now, or this node cannot tell. */
    Optional<Requester> requester(User user, Set<AdminRole> allowed) {
        try {
            // The state is read first: if the right ends after that, the state is out of date.
            return accounts.requester(user.account()).filter(_ -> allowed.contains(role(user)));
        } catch (UnavailableException unknown) {
            return Optional.empty();
        }
    }

    /** Signs in by {@code name} and {@code password}, or by the {@code link} of the command line. */
    void begin(HttpExchange exchange, JsonNode given) throws RequestError {
        requireOwnPage(exchange);
        String link = given.path("link").asText("");
        Administrator who = administrator(link.isEmpty() ? byPassword(exchange, given) : byLink(link));
        String token = tokens.issue(who.user().account(), who.user().credential(), Use.SESSION, EndedSessions.VALIDITY);
        AdminReplies.json(exchange, who.json(), setCookie(exchange, token, EndedSessions.VALIDITY));
    }

    private User byPassword(HttpExchange exchange, JsonNode given) throws RequestError {
        String name = given.path("name").asText("");
        String password = given.path("password").asText("");
        return Login.user(authenticator.verify(name, password, exchange.peer()), "wrong name or password");
    }

    private User byLink(String link) throws RequestError {
        String old = "this link was used, is older than a minute, or is for another node: 'agora ui' makes a new one";
        User user = Login.user(tokens.verify(link, Use.SIGN_IN), old);
        if (unused.asMap().remove(link) == null) {
            throw RequestError.http(401, old);
        }
        return user;
    }

    /** Ends the session on all nodes. The browser forgets it also when the cluster cannot store that; {@code warning} then says so. */
    void end(HttpExchange exchange) throws RequestError {
        requireOwnPage(exchange);
        ObjectNode answer = Json.object();
        cookie(exchange)
                .flatMap(this::end)
                .ifPresent(reason -> answer.put(
                        "warning",
                        "This browser is signed out, but a copy of its cookie may work until the session expires ("
                                + reason + "). A new password ends all sessions."));
        AdminReplies.json(exchange, answer, setCookie(exchange, "", Duration.ZERO));
    }

    /** Returns why the session could not be ended. The session of a disabled account is ended too, for the account may be enabled again. */
    private Optional<String> end(String token) {
        try {
            return tokens.owner(token, Use.SESSION).flatMap(account -> ended.add(account, token));
        } catch (UnavailableException away) {
            return Optional.of(String.valueOf(away.getMessage()));
        }
    }

    private Administrator administrator(User user) throws RequestError {
        if (AppSecret.isCredential(user.credential())) {
            throw RequestError.http(403, "an app password is for mail alone: sign in with the account's own password");
        }
        AdminRole role = accounts.role(user.account());
        if (role == AdminRole.NONE) {
            throw RequestError.http(
                    403,
                    user.name() + " is a mail account without a role: 'agora account role " + user.name()
                            + " admin' on a node gives it one");
        }
        return new Administrator(user, role);
    }

    /** Browsers say which page makes them ask; only pages of this site may change anything. */
    private static void requireOwnPage(HttpExchange exchange) throws RequestError {
        HttpRequest request = exchange.request();
        if (!request.isOfOwnPage()) {
            throw RequestError.http(
                    403,
                    "the page that asks is of '" + request.field("Origin").orElse("") + "', this site is '"
                            + request.field("Host").orElse("") + "': a proxy in front must pass the Host field on");
        }
    }

    /** The token in the cookie, unless the request has other credentials. */
    private Optional<String> session(HttpExchange exchange) {
        return exchange.request().field("Authorization").isPresent() ? Optional.empty() : cookie(exchange);
    }

    private Optional<String> cookie(HttpExchange exchange) {
        String start = name() + "=";
        return exchange.request().field("Cookie").stream()
                .flatMap(field -> Arrays.stream(field.split(";")))
                .map(String::strip)
                .filter(pair -> pair.startsWith(start))
                .map(pair -> pair.substring(start.length()))
                .findFirst();
    }

    /** Without a path, a browser takes the folder of the page: below a proxy, the other sites of that host do not get the cookie (RFC 6265 §5.1.4). */
    private Map<String, String> setCookie(HttpExchange exchange, String value, Duration age) {
        String secure = dropsSecureCookies(exchange.request()) ? "" : "; Secure";
        return Map.of(
                "Set-Cookie",
                name() + "=" + value + "; Max-Age=" + age.toSeconds() + "; HttpOnly" + secure + "; SameSite=Strict");
    }

    /** Unlike other browsers, many versions of Safari drop a Secure cookie that comes by HTTP on loopback, as with {@code agora ui} (WebKit bug 281149). */
    private static boolean dropsSecureCookies(HttpRequest request) {
        String browser = request.field("User-Agent").orElse("");
        return browser.contains("Safari/")
                && !browser.contains("Chrome/")
                && request.field("Origin").orElse("").matches("http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");
    }

    private String name() {
        return "agora-" + cluster.get();
    }
}
