package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.security.AccessTokens.Use;
import dev.agora.core.wire.http.HttpExchange;
import dev.agora.core.wire.http.HttpRequest;
import dev.agora.core.wire.jmap.call.ChangeTypes;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.User;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;

/** Writes an account's changes as server-sent events (RFC 8620 §7.3). Confined to its connection. */
final class EventStream {
    private static final Duration KEPT_OPEN = Duration.ofMinutes(2);
    private static final long LONGEST_PING = 900;

    private final HttpExchange exchange;
    private final Login login;
    private final boolean endsWithState;
    private final long ping;
    private final ChangeFeed feed;

    private EventStream(HttpExchange exchange, User user, Login login, ChangeFeed.Parts parts) {
        HttpRequest request = exchange.request();
        this.exchange = exchange;
        this.login = login;
        this.endsWithState = request.parameter("closeafter").equals("state");
        String wish = request.parameter("ping");
        this.ping = wish.matches("[0-9]{1,9}") ? Math.min(LONGEST_PING, Long.parseLong(wish)) : 0;
        String types = request.parameter("types");
        this.feed = new ChangeFeed(
                exchange,
                user,
                parts.open(exchange, user, exchange::end),
                ChangeTypes.Wanted.of(ChangeTypes.of(types), Arrays.stream(types.split(",", -1))),
                request.field("Last-Event-ID").orElse(""),
                parts,
                this::tell);
    }

    /** Answers a request with a stream. */
    static void begin(HttpExchange exchange, User user, Login login, ChangeFeed.Parts parts) {
        new EventStream(exchange, user, login, parts).begin();
    }

    private void begin() {
        exchange.onOver(feed::close);
        exchange.begin(200, Replies.fields(HttpExchange.EVENT_STREAM), OptionalLong.empty());
        write(":\n\n");
        feed.look();
        schedulePing();
    }

    /** A stream may end with its first state. */
    private void schedulePing() {
        if (!exchange.isEnded()) {
            var _ = exchange.after(ping == 0 ? KEPT_OPEN : Duration.ofSeconds(ping), this::ping);
        }
    }

    private void tell(ObjectNode change, String mark) {
        if (login.hasEnded(exchange, Use.LINK)) {
            exchange.end();
            return;
        }
        write("event: state\nid: " + mark + "\ndata: " + new String(Json.write(change), StandardCharsets.UTF_8)
                + "\n\n");
        if (endsWithState) {
            exchange.end();
        }
    }

    private void ping() {
        if (exchange.isEnded()) {
            return;
        }
        if (login.hasEnded(exchange, Use.LINK)) {
            exchange.end(); // Now, so that the client is back before the next change.
        } else {
            write(ping == 0 ? ":\n\n" : "event: ping\ndata: {\"interval\":" + ping + "}\n\n");
            schedulePing();
        }
    }

    private void write(String text) {
        exchange.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    }
}
