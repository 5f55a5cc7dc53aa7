package dev.agora.core.admin.web;

import dev.agora.core.admin.AdminStream;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.security.AdminRole;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpService;
import dev.agora.core.wire.jmap.JsonBody;
import dev.agora.core.wire.jmap.call.JmapRequest;
import dev.agora.core.wire.jmap.call.RequestError;
import java.net.InetAddress;
import java.util.function.Predicate;

/** Routes administrators' HTTP requests to their handlers. Safe for all threads; may block. */
public final class AdminSite implements HttpService {
    private static final int MOST_OCTETS = 1_000_000;
    /** Of somebody who has not signed in. */
    private static final int MOST_OCTETS_OF_STRANGERS = 8_000;

    private final HttpService open;
    private final SignIn signIn;
    private final AdminApi api;
    private final AdminStream events;
    private final Predicate<InetAddress> mayConnect;
    private final WebFiles files = new WebFiles();

    /**
     * Serves these.
     *
     * @param open answers what needs no login. Health checks are open to blocked addresses too: a balancer may share its address with a client that guesses passwords
     * @param mayConnect whether an address is served all else
     */
    public AdminSite(
            HttpService open, SignIn signIn, AdminApi api, AdminStream events, Predicate<InetAddress> mayConnect) {
        this.mayConnect = mayConnect;
        this.open = open;
        this.signIn = signIn;
        this.api = api;
        this.events = events;
    }

    @Override
    public HttpBody begin(HttpExchange exchange) {
        try {
            return route(exchange);
        } catch (RequestError error) {
            AdminReplies.problem(exchange, error);
            return HttpBody.IGNORED;
        }
    }

    private HttpBody route(HttpExchange exchange) throws RequestError {
        String path = exchange.request().path();
        if (path.startsWith("/healthz/")) {
            return open.begin(exchange);
        }
        requireUnblocked(exchange);
        switch (path) {
            case "/metrics" -> {
                return open.begin(exchange);
            }
            case "/api" -> {
                RequestError.requireMethod(exchange.request(), "POST");
                Administrator who = signIn.require(exchange);
                Allowance room = Room.ADMINISTRATORS.of(who.user().account());
                return body(exchange, MOST_OCTETS, room, request -> {
                    signIn.requireSession(exchange, who.user()); // The sender may have held the body back.
                    JmapRequest calls = JmapRequest.of(request);
                    if (who.role() != AdminRole.ADMIN && api.changes(calls)) {
                        throw RequestError.http(403, who.user().name() + " is a viewer, who changes nothing");
                    }
                    if (AdminApi.blocks(calls, exchange.peer())) {
                        throw RequestError.http(
                                403,
                                "you come from " + exchange.peer().getHostAddress()
                                        + ", so this block could shut you out: write out a range without that address, or use 'agora address block' on a node");
                    }
                    AdminReplies.json(exchange, api.answer(calls, who, () -> signIn.hasExpired(exchange)));
                });
            }
            case "/session" -> {
                return session(exchange);
            }
            case "/events" -> {
                RequestError.requireMethod(exchange.request(), "GET");
                Administrator who = signIn.require(exchange);
                EventFeed.begin(
                        exchange,
                        events,
                        () -> mayConnect.test(exchange.peer()) && signIn.mayStay(exchange, who.user()));
            }
            default -> {
                RequestError.requireMethod(exchange.request(), "GET");
                files.send(exchange);
            }
        }
        return HttpBody.IGNORED;
    }

    private void requireUnblocked(HttpExchange exchange) throws RequestError {
        if (!mayConnect.test(exchange.peer())) {
            throw RequestError.http(403, "your address is blocked");
        }
    }

    /** Tells who is signed in, signs in, or signs out. */
    private HttpBody session(HttpExchange exchange) throws RequestError {
        switch (exchange.request().method()) {
            case "POST" -> {
                return body(exchange, MOST_OCTETS_OF_STRANGERS, Allowance.UNBOUNDED, given -> {
                    requireUnblocked(exchange); // The sender may have held the body back.
                    signIn.begin(exchange, given);
                });
            }
            case "DELETE" -> signIn.end(exchange);
            default -> {
                RequestError.requireMethod(exchange.request(), "GET");
                AdminReplies.json(exchange, signIn.require(exchange).json());
            }
        }
        return HttpBody.IGNORED;
    }

    private static JsonBody body(HttpExchange exchange, int mostOctets, Allowance room, JsonBody.Taker taker)
            throws RequestError {
        if (!exchange.request().contentType().equals("application/json")) {
            throw RequestError.of("notJSON", "the content type must be application/json");
        }
        return new JsonBody(mostOctets, room, error -> AdminReplies.problem(exchange, error), taker);
    }
}
