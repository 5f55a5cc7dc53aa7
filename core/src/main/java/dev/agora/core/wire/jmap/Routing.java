package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.rpc.RpcException;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.Workspace;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which node answers a request. A client that writes is redirected to the leader, which holds the request until
 * the client arrives (ADR 38). The leader also answers a request that this node cannot answer in time. Safe for all
 * threads; blocks.
 */
final class Routing {
    private static final Logger log = LoggerFactory.getLogger(Routing.class);
    private static final String HOLD = "jmap-hold";
    private static final String FETCH = "jmap-fetch";
    private static final String ANSWER = "jmap-answer";
    private static final String URL = "url";
    private static final String IS_NEAR = "isNear";
    private static final String TOKEN = "token";
    private static final String REPEATED = "repeated";
    private static final Duration SHORT = Duration.ofSeconds(2);
    /** Deleting a mailbox with much mail takes long. */
    private static final Duration LONG = Duration.ofMinutes(2);

    /** The weight of the largest answer that goes to another node. That one has it in memory before it can count it. */
    private static final long MOST_RELAYED = Room.SMALL_OCTETS / 4;

    private final JmapService.Cluster cluster;
    private final Optional<URI> url;
    private final Requests requests;
    private final HeldErrands held;
    /** Published by whoever opens the listener; 0 before. */
    private volatile int port;

    /** Takes what other nodes pass on, from now on. */
    Routing(JmapService.Cluster cluster, Optional<URI> url, Requests requests, HeldErrands held) {
        this.cluster = cluster;
        this.url = url;
        this.requests = requests;
        this.held = held;
        serve(HOLD, request -> Json.object().put(URL, hold(request)));
        serve(FETCH, request -> toRelay(fetchHere(request.path(TOKEN).asText(), request.path(REPEATED))));
        serve(ANSWER, request -> toRelay(answerRelayed(request)));
    }

    /** The port of the listener, from now on. */
    void listens(int bound) {
        port = bound;
    }

    /** The answer; the leader's when this node lags behind. */
    Answer answer(Errand errand) {
        Optional<Answer> here = requests.answer(errand);
        if (here.isPresent()) {
            return here.get();
        }
        Optional<NodeId> leader = otherLeader();
        try {
            if (leader.isEmpty()) {
                return Answer.of(requests.lagging());
            }
            Answer there = relayed(
                    call(leader.get(), ANSWER, errand.write(), LONG),
                    Room.USERS.of(errand.user().account()));
            boolean mayRepeat =
                    there.equals(tooLarge()) && !requests.processor().writes(errand.request());
            return mayRepeat ? Answer.of(requests.lagging()) : there;
        } catch (IOException unanswered) {
            if (unanswered.getCause() instanceof RpcException known && known.kind() == RpcException.Kind.NOT_SENT) {
                return Answer.of(requests.lagging());
            }
            // Libraries repeat a request after 503, which could send a mail twice.
            return Answer.of(RequestError.http(
                    requests.processor().writes(errand.request()) ? 504 : 503,
                    "this node did not catch up with the cluster in time, and the leader, node " + leader.get()
                            + ", did not answer, so changes may have been made: " + unanswered.getMessage()));
        }
    }

    private static ObjectNode toRelay(Answer answer) {
        return (Json.weight(answer.json()) <= MOST_RELAYED ? answer : tooLarge()).write();
    }

    /** Another node's answer, if this one has the room to keep it for a slow client. */
    private static Answer relayed(JsonNode written, Allowance room) {
        try (Workspace trial = new Workspace(room)) {
            return trial.tryTake(Json.weight(written)) ? Answer.read(written) : tooLarge();
        }
    }

    /** Not 503, after which libraries repeat a request. */
    private static Answer tooLarge() {
        return Answer.of(
                RequestError.http(
                        504,
                        "another node has carried out the request, and its answer is too large for this one to pass on: look what was done, and ask for less at once"));
    }

    /** Where answers count that are fetched from another node. This one does not know whose they are, so they share the room of one account. */
    static Allowance roomOfFetches() {
        return Room.USERS.of(FETCH);
    }

    /** The request counts here too, or the leader would hold what all nodes that lag have room for. */
    private Answer answerRelayed(JsonNode request) throws RequestError {
        Errand errand = Errand.read(request);
        try (Workspace kept = new Workspace(Room.USERS.of(errand.user().account()))) {
            return kept.tryTake(Json.weight(request)) ? answerHere(errand) : Answer.of(JsonBody.busy());
        }
    }

    private Answer answerHere(Errand errand) {
        return requests.answer(errand).orElseGet(() -> Answer.of(requests.lagging()));
    }

    private Optional<NodeId> otherLeader() {
        return cluster.leader().get().filter(leader -> !leader.equals(cluster.self()));
    }

    /** Where the client of a request finds the answer; empty when it gets it here, as programs in browsers always do: the leader would not know them. */
    Optional<String> elsewhere(HttpExchange exchange, Errand errand) {
        boolean mayGo = cluster.redirects()
                && exchange.request().field("Origin").isEmpty()
                && exchange.request().field("User-Agent").filter(Routing::stays).isEmpty()
                && requests.processor().writes(errand.request());
        Optional<NodeId> leader = mayGo ? otherLeader() : Optional.empty();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        try {
            ObjectNode request = errand.write()
                    .put(IS_NEAR, isNear(exchange))
                    .put(URL, url.map(URI::toString).orElse(""));
            return Optional.of(
                            call(leader.get(), HOLD, request, SHORT).path(URL).asText())
                    .filter(place -> !place.isEmpty());
        } catch (IOException refused) {
            log.debug("node {} holds no request, which is answered here instead: {}", leader.get(), refused.toString());
            return Optional.empty();
        }
    }

    /** Whether a program is made with a library that follows no redirected POST (ADR 38). */
    private static boolean stays(String agent) {
        return agent.equals("hm3") // Cypht
                || Stream.of("libwww-perl/", "HTTP-Tiny/", "python-httpx/", "(dart:io)", "jmap-client/")
                        .anyMatch(agent::contains);
    }

    /** Whether the client reaches this node as the others do, so that it can reach them too. From loopback also come tunnels and sidecars. */
    private boolean isNear(HttpExchange exchange) {
        String here = new HostPort(cluster.host(), port).toString();
        return (exchange.peer().isLoopbackAddress()
                        && cluster.host().equals(exchange.peer().getHostAddress()))
                || exchange.request().field("Host").filter(here::equals).isPresent();
    }

    /** Where the client of another node may come for its answer; empty when it cannot, or has come by the same address already. */
    private String hold(JsonNode request) throws RequestError {
        if (port == 0) {
            return ""; // A node may lead before its listener is open.
        }
        String near = request.path(IS_NEAR).asBoolean() ? "https://" + new HostPort(cluster.host(), port) : "";
        String place = url.map(URI::toString).orElse(near);
        if (place.isEmpty() || place.equals(request.path(URL).asText())) {
            return "";
        }
        return held.keep(Errand.read(request), Json.weight(request))
                .map(token -> place.replaceAll("/$", "") + "/jmap/continue/" + cluster.self() + "-" + token)
                .orElse("");
    }

    /**
     * The answer that a client comes for, wherever its request is held.
     *
     * @param repeated the request, when the client sent it again; else a missing node
     */
    Answer fetch(String place, JsonNode repeated) {
        int dash = place.indexOf('-');
        String token = place.substring(dash + 1);
        NodeId holder;
        try {
            holder = new NodeId(Integer.parseInt(place.substring(0, Math.max(0, dash))));
        } catch (IllegalArgumentException noNode) {
            return Answer.of(RequestError.http(404, "nothing is held here"));
        }
        if (holder.equals(cluster.self())) {
            return fetchHere(token, repeated);
        }
        try {
            ObjectNode request = Json.object().put(TOKEN, token);
            return relayed(call(holder, FETCH, request.set(REPEATED, repeated), LONG), roomOfFetches());
        } catch (IOException unanswered) {
            // Only writes are held. A library that repeats one after 503 could send a mail twice.
            return Answer.of(RequestError.http(
                    504,
                    "node " + holder + " holds the request and did not answer, so it may have been carried out: "
                            + unanswered.getMessage()));
        }
    }

    /** Whose request this node holds at a place; empty when it holds none there. */
    Optional<User> owner(String place) {
        String own = cluster.self() + "-";
        return place.startsWith(own) ? held.find(place.substring(own.length())).map(Errand::user) : Optional.empty();
    }

    private Answer fetchHere(String token, JsonNode repeated) {
        boolean isOther = !repeated.isEmpty()
                && held.find(token)
                        .filter(errand -> !errand.json().equals(repeated))
                        .isPresent();
        if (isOther) {
            return Answer.of(RequestError.http(409, "another request is held here: send it where it belongs"));
        }
        return held.answer(token, this::answerHere)
                .orElseGet(
                        () -> Answer.of(
                                RequestError.http(
                                        404,
                                        "the request is not held any more, and may have been carried out: look before you send it again to the address of the session's apiUrl")));
    }

    @FunctionalInterface
    private interface Handler {
        ObjectNode handle(JsonNode request) throws RequestError;
    }

    /** A call that is given up interrupts its thread. The request has another one, or it would stop halfway, with a mail sent and not noted. */
    private void serve(String method, Handler handler) {
        cluster.rpc()
                .serve(
                        method,
                        (caller, request) -> CompletableFuture.supplyAsync(
                                        () -> handle(handler, caller, request),
                                        Thread.ofVirtual().name(method)::start)
                                .join());
    }

    private static byte[] handle(Handler handler, NodeId caller, byte[] request) {
        try {
            return Json.write(handler.handle(JsonBody.parseRelayed(request)));
        } catch (IOException malformed) {
            throw new UncheckedIOException(malformed);
        } catch (RequestError unknown) {
            throw new IllegalArgumentException("node " + caller + " understood what this one does not", unknown);
        }
    }

    private JsonNode call(NodeId node, String method, ObjectNode request, Duration limit) throws IOException {
        try {
            byte[] answer = cluster.rpc()
                    .call(node, method, Json.write(request), limit)
                    .toCompletableFuture()
                    .get(limit.toMillis(), TimeUnit.MILLISECONDS);
            return Json.read(answer);
        } catch (ExecutionException failed) {
            throw new IOException(String.valueOf(failed.getCause()), failed.getCause());
        } catch (TimeoutException late) {
            throw new IOException("no answer within " + limit, late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }
}
