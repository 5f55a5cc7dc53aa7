package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.model.ChangeType;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.session.Sessions;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.WebSocket;
import dev.agora.core.wire.jmap.call.ChangeTypes;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import dev.agora.core.wire.jmap.call.User;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One client's WebSocket: its requests one after another, and its account's changes in between when it wants them (RFC 8887). Confined to its connection. */
final class JmapSocket implements WebSocket.Taker {
    /** The protocol that clients name in the handshake. */
    static final String PROTOCOL = "jmap";

    private static final String TYPE = "@type";

    private final HttpExchange exchange;
    private final User user;
    private final Login login;
    private final Routing routing;
    private final Allowance room;
    private final ChangeFeed.Parts changes;
    private final WebSocket socket;
    private final Sessions.Session session;
    private @Nullable ChangeFeed feed;

    /** Accepts a request that wants to become a WebSocket. */
    JmapSocket(
            HttpExchange exchange, User user, Login login, Routing routing, ChangeFeed.Parts changes, Allowance room) {
        this.exchange = exchange;
        this.user = user;
        this.login = login;
        this.routing = routing;
        this.room = room;
        this.changes = changes;
        this.socket = WebSocket.accept(exchange, PROTOCOL, JmapLimits.MOST_REQUEST_OCTETS, room, this);
        this.session = changes.open(exchange, user, socket::end);
    }

    /** A socket takes all requests, so it must not outlive the token that opened it. */
    void endAfter(Duration validity) {
        var _ = exchange.after(validity, socket::end);
    }

    @Override
    public void text(byte[] text) {
        if (login.hasEnded(exchange, Use.SOCKET)) {
            socket.end();
            return;
        }
        Optional<String> id = Optional.empty();
        try {
            JsonNode message = JsonBody.parse(text, room);
            id = Optional.ofNullable(message.path("id").textValue());
            switch (message.path(TYPE).asText()) {
                case "Request" -> {
                    Answer answer = routing.answer(Errand.of(user, Optional.empty(), message));
                    var _ = room.take(Json.weight(answer.json())); // Until the client has read it.
                    send(answer.isResponse() ? "Response" : "RequestError", id, answer.json());
                }
                case "WebSocketPushEnable" -> enable(message);
                case "WebSocketPushDisable" -> disable();
                default -> throw RequestError.of("notRequest", "'@type' must be Request, or enable or disable pushes");
            }
        } catch (RequestError error) {
            send("RequestError", id, error.json());
        }
    }

    private void send(String type, Optional<String> requestId, ObjectNode contents) {
        ObjectNode message = Json.object().put(TYPE, type);
        requestId.ifPresent(id -> message.put("requestId", id));
        socket.send(Json.write(message.setAll(contents)));
    }

    private void enable(JsonNode message) throws RequestError {
        JsonNode names = message.path("dataTypes");
        Set<ChangeType> types = ChangeTypes.of(names)
                .orElseThrow(() -> RequestError.of("notRequest", "'dataTypes' must be a list, or null for all"));
        disable();
        ChangeFeed begun = new ChangeFeed(
                exchange,
                user,
                session,
                ChangeTypes.Wanted.of(types, names.valueStream().map(JsonNode::asText)),
                message.path("pushState").asText(),
                changes,
                this::push);
        feed = begun;
        begun.look();
    }

    private void push(ObjectNode change, String mark) {
        if (login.hasEnded(exchange, Use.SOCKET)) {
            socket.end();
        } else {
            socket.send(Json.write(change.put("pushState", mark)));
        }
    }

    private void disable() {
        if (feed != null) {
            feed.close();
            feed = null;
        }
    }

    @Override
    public void closed() {
        disable();
    }
}
