package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agora.core.config.JmapConfig;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.mail.objects.AccountAccess;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.mail.query.EmailQuery;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Freshness;
import dev.agora.core.model.Ids;
import dev.agora.core.model.NodeId;
import dev.agora.core.push.Pushers;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.CommandPlaces;
import dev.agora.core.runtime.Drain;
import dev.agora.core.runtime.Places;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.Turns;
import dev.agora.core.security.AccessTokens;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.security.Authenticator;
import dev.agora.core.session.Sessions;
import dev.agora.core.submission.Outgoing;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpService;
import dev.agora.core.wire.http.WebSocket;
import dev.agora.core.wire.jmap.account.AccountMethods;
import dev.agora.core.wire.jmap.call.JmapMethod;
import dev.agora.core.wire.jmap.call.JmapProcessor;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.MethodError;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import dev.agora.core.wire.jmap.email.BlobAccess;
import dev.agora.core.wire.jmap.email.EmailMethods;
import dev.agora.core.wire.jmap.mailbox.MailboxMethods;
import dev.agora.core.wire.jmap.push.PushMethods;
import dev.agora.core.wire.jmap.submission.SendingMethods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Routes JMAP's HTTP requests to their handlers. Safe for all threads. */
public final class JmapService implements HttpService {
    /** For a replica that is only busy. No other node answers a download or an upload in its place. */
    private static final Duration BUSY_WAIT = Duration.ofSeconds(5);

    /** For a smarthost that scans a mail. Docker gives the whole stop ten seconds. */
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(5);

    private final Drain writes = new Drain();
    private final JmapConfig settings;
    private final Login login;
    private final MailObjects mail;
    private final BlobAccess blobs;
    private final SessionResource session;
    private final Routing routing;
    private final ChangeFeed.Parts events;
    private final ChangeFeed.Parts socketEvents;
    private final Places uploads = new Places(JmapLimits.MOST_UPLOADS);
    private final Places downloads = new Places(JmapLimits.MOST_DOWNLOADS);

    /** The services that JMAP depends on. */
    public record Services(
            MailObjects mail,
            EmailQuery query,
            Outgoing outgoing,
            Pushers pushers,
            WebPushKey pushKey,
            Authenticator authenticator,
            AccessTokens tokens,
            Sessions sessions,
            Cluster cluster,
            Sources sources) {}

    /**
     * The cluster around this node.
     *
     * @param leader who leads, as far as this node knows
     * @param cutOffFor for how long this node has known that it is cut off; zero while it is not
     * @param host by which the other nodes reach this one
     * @param redirects whether clients that write are sent to the leader
     */
    public record Cluster(
            NodeId self,
            NodeRpc rpc,
            Supplier<Optional<NodeId>> leader,
            Supplier<Duration> cutOffFor,
            String host,
            boolean redirects) {}

    /** With these settings. */
    public JmapService(JmapConfig settings, Services services) {
        this.settings = settings;
        this.login = new Login(services.authenticator, services.tokens);
        this.mail = services.mail;
        this.blobs = new BlobAccess(mail);
        this.session = new SessionResource(settings, mail, services.pushKey, services.tokens);
        List<JmapMethod> methods = new ArrayList<>(MailboxMethods.all());
        EmailMethods.Parts email =
                new EmailMethods.Parts(services.query, blobs, services.sources, settings.mostOctets());
        methods.addAll(EmailMethods.all(email));
        methods.addAll(SendingMethods.all(services.outgoing, services.sources.clock(), EmailMethods.set(email)));
        methods.addAll(PushMethods.all(services.pushers, services.sources));
        methods.addAll(AccountMethods.all(blobs, settings.mostOctets()));
        Requests requests = new Requests(
                mail,
                services.authenticator,
                new JmapProcessor(mail, methods, Room.USERS, services.authenticator::isCurrent),
                session,
                new CommandPlaces(JmapLimits.MOST_REQUESTS),
                new KeyedRequests(mail, services.sources),
                writes,
                () -> services.sources.clock().instant().minus(services.cluster.cutOffFor.get()));
        HeldErrands held = new HeldErrands(services.sources);
        this.routing = new Routing(services.cluster, settings.url(), requests, held);
        this.events = feed(services, settings.eventSourceThrottle());
        this.socketEvents = feed(services, settings.webSocketThrottle());
    }

    private static ChangeFeed.Parts feed(Services services, Duration throttle) {
        return new ChangeFeed.Parts(
                services.mail, services.sessions, services.authenticator, services.sources.ticker(), throttle);
    }

    @Override
    public HttpBody begin(HttpExchange exchange) {
        try {
            if (exchange.request().method().equals("OPTIONS")) {
                Replies.preflight(exchange);
                return HttpBody.IGNORED;
            }
            return route(exchange);
        } catch (RequestError error) {
            Replies.problem(exchange, error);
            return HttpBody.IGNORED;
        }
    }

    private HttpBody route(HttpExchange exchange) throws RequestError {
        String[] path = exchange.request().path().split("/", 6);
        String place = path.length > 2 ? path[1] + "/" + path[2] : "";
        switch (place) {
            case ".well-known/jmap", "jmap/session" -> session(exchange);
            case "jmap/api" -> {
                if (!exchange.request().method().equals("POST")) {
                    // Some clients know this address alone.
                    session(exchange);
                    return HttpBody.IGNORED;
                }
                User user = login.user(exchange, Use.PROGRAM);
                if (!exchange.request().contentType().equals("application/json")) {
                    throw RequestError.of("notJSON", "the content type must be application/json");
                }
                Optional<String> key = exchange.request().field("Idempotency-Key");
                Allowance held = Room.USERS.of(user.account());
                return body(exchange, held, request -> {
                    login.requireStillValid(exchange);
                    answer(exchange, Errand.of(user, key, request), held);
                });
            }
            case "jmap/continue" -> {
                if (!exchange.request().method().equals("POST")) {
                    RequestError.requireMethod(exchange.request(), "GET");
                }
                if (!exchange.request().method().equals("HEAD")) {
                    return fetch(exchange, path.length > 3 ? path[3] : "");
                }
                Replies.json(exchange, 200, Json.object());
            }
            case "jmap/upload" -> {
                User user = user(exchange, "POST");
                return new UploadRequest(
                        exchange,
                        () -> uploadTarget(exchange, user, path),
                        mail,
                        settings.mostOctets(),
                        uploads.of(user.account()));
            }
            case "jmap/download" -> download(exchange, user(exchange, "GET"), path);
            case "jmap/eventsource" -> EventStream.begin(exchange, linked(exchange, Use.LINK), login, events);
            case "jmap/ws" -> {
                User user = linked(exchange, Use.SOCKET);
                if (WebSocket.isWanted(exchange, JmapSocket.PROTOCOL)) {
                    JmapSocket socket =
                            new JmapSocket(exchange, user, login, routing, socketEvents, Room.USERS.of(user.account()));
                    login.linkValidity(exchange, Use.SOCKET).ifPresent(socket::endAfter);
                }
            }
            default -> throw RequestError.http(404, "there is nothing here: JMAP begins at /.well-known/jmap");
        }
        return HttpBody.IGNORED;
    }

    /** A token must not buy URLs that outlive it. */
    private void session(HttpExchange exchange) throws RequestError {
        User user = user(exchange, "GET");
        Duration validity = login.validity(exchange, Use.PROGRAM)
                .filter(left -> left.compareTo(SessionResource.LINK_VALIDITY) < 0)
                .orElse(SessionResource.LINK_VALIDITY);
        Replies.json(exchange, 200, session.of(user, exchange.request(), validity));
    }

    private static JsonBody body(HttpExchange exchange, Allowance held, JsonBody.Taker taker) {
        return new JsonBody(JmapLimits.MOST_REQUEST_OCTETS, held, error -> Replies.problem(exchange, error), taker);
    }

    /** Nobody has logged in here: only the request that is held says whose it is, and whether a body is worth reading. */
    private HttpBody fetch(HttpExchange exchange, String place) {
        Optional<User> owner = routing.owner(place);
        if (owner.isEmpty()) {
            return HttpBody.unread(() -> relay(exchange, place));
        }
        exchange.loggedIn(owner.get().account());
        Allowance held = Room.USERS.of(owner.get().account());
        return body(
                exchange, held, repeated -> send(exchange, owner.get(), () -> routing.fetch(place, repeated), held));
    }

    private void relay(HttpExchange exchange, String place) {
        Answer answer = routing.fetch(place, MissingNode.getInstance());
        Allowance held = Routing.roomOfFetches();
        try {
            var _ = held.take(Json.weight(answer.json())); // Until the client has read it.
            Replies.answer(exchange, answer);
        } finally {
            held.giveBack();
        }
    }

    private void answer(HttpExchange exchange, Errand errand, Allowance held) {
        Optional<String> elsewhere = routing.elsewhere(exchange, errand);
        if (elsewhere.isPresent()) {
            Replies.redirect(exchange, elsewhere.get());
            return;
        }
        send(exchange, errand.user(), () -> routing.answer(errand), held);
    }

    /** The session begins before the work, so that it hears of a password that is revoked meanwhile. */
    private void send(HttpExchange exchange, User user, Supplier<Answer> work, Allowance held) {
        try (Sessions.Session _ = events.guard(exchange, user, () -> {})) {
            Answer answer = work.get();
            var _ = held.take(Json.weight(answer.json())); // Until the client has read it.
            Replies.answer(exchange, answer);
        }
    }

    @Override
    public void listens(int port) {
        routing.listens(port);
    }

    /** Refuses further writes, and waits some seconds for those that run. To be called before the connections are closed. */
    public void drain() {
        writes.stop("JMAP requests that write", STOP_PATIENCE);
    }

    /** Who asks, by a method that there is. */
    private User user(HttpExchange exchange, String method) throws RequestError {
        RequestError.requireMethod(exchange.request(), method);
        return login.user(exchange, Use.PROGRAM);
    }

    /** The same where browsers come by a URL alone. */
    private User linked(HttpExchange exchange, Use use) throws RequestError {
        RequestError.requireMethod(exchange.request(), "GET");
        return login.linked(exchange, use);
    }

    private AccountId uploadTarget(HttpExchange exchange, User user, String[] path) throws RequestError {
        login.requireStillValid(exchange);
        if (!login.authenticator().isCurrent(user.account(), user.credential())) {
            throw Login.ended();
        }
        return account(user, path, true);
    }

    private AccountId account(User user, String[] path, boolean isChanged) throws RequestError {
        Optional<AccountAccess> known = access(user, path);
        if (known.filter(access -> !isChanged || !access.isReadOnly()).isEmpty()) {
            requireNewest();
            known = access(user, path); // It may have been shared by way of another node.
        } else if (!known.get().account().equals(user.account())) {
            Freshness rows = mail.catchUp(settings.readTimeout());
            boolean mustConfirm = rows == Freshness.BEHIND || isChanged || !settings.servesOldReads();
            if (rows != Freshness.NEWEST && mustConfirm && mail.catchUp(BUSY_WAIT) != Freshness.NEWEST) {
                throw mayBeOld();
            }
            known = access(user, path); // The share may have ended.
        }
        AccountAccess found = known.orElseThrow(() -> RequestError.http(404, "you have no such account"));
        if (isChanged && found.isReadOnly()) {
            throw RequestError.http(403, "you may not change account " + path[3]);
        }
        return found.account();
    }

    private Optional<AccountAccess> access(User user, String[] path) {
        return mail.accounts(user.account()).stream()
                .filter(access -> path.length > 3 && path[3].equals(Ids.of(access.account())))
                .findFirst();
    }

    /** Clients take 403 and 404 for final. */
    private void requireNewest() throws RequestError {
        if (mail.catchUp(settings.readTimeout()) != Freshness.NEWEST) {
            throw mayBeOld();
        }
    }

    private static RequestError mayBeOld() {
        return RequestError.http(503, "this node may lack what the others have: try again, or on another node");
    }

    /** Counts for the user, not for the account of the blob: a guest must not use up the owner's downloads. */
    private void download(HttpExchange exchange, User user, String[] path) throws RequestError {
        if (!settings.servesOldReads() && mail.isolation().isPresent()) {
            requireNewest();
        }
        Turns.takeFor(user.account());
        AccountId account = account(user, path, false);
        Semaphore places = downloads.of(user.account());
        if (!places.tryAcquire()) {
            throw RequestError.http(429, "a user has at most " + JmapLimits.MOST_DOWNLOADS + " downloads at once");
        }
        try (Sessions.Session _ = events.guard(exchange, user, () -> {})) {
            // It may have been revoked while the request waited, and before the session was known.
            if (!login.authenticator().isCurrent(user.account(), user.credential())) {
                throw Login.ended();
            }
            sendBlob(exchange, account, path);
        } finally {
            places.release();
        }
    }

    private void sendBlob(HttpExchange exchange, AccountId account, String[] path) throws RequestError {
        String id = path.length > 4 ? path[4] : "";
        Optional<BlobAccess.Opened> blob;
        try {
            blob = blobs.read(account, id);
            if (blob.isEmpty()) {
                requireNewest();
                blob = blobs.read(account, id); // It may have come by way of another node.
            }
        } catch (MethodError unavailable) {
            throw RequestError.http(503, String.valueOf(unavailable.getMessage()));
        }
        BlobAccess.Opened found = blob.orElseThrow(() -> RequestError.http(404, "the account has no blob " + id));
        Download.send(exchange, found, path.length > 5 ? path[5] : id);
    }
}
