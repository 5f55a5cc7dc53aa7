package dev.agora.core.wire.http;

import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Turns;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.CodecException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.Utf8FrameValidator;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameEncoder;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Texts in both directions over the connection of a request (RFC 6455), taken apart by Netty's codec. Confined to the connection's serial thread. */
public final class WebSocket {
    private static final String VERSION = "13";
    private static final String ACCEPTANCE = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final int KEY_BYTES = 16;
    /** Octets of a client's ping or pong before its content (RFC 6455 §5.2). */
    private static final int CONTROL_OCTETS = 6;
    /** So much is taken apart at once. Its frames wait uncounted, and a tiny one takes twenty times its length. */
    private static final int PIECE_OCTETS = 1024;

    /** Keeps routers from dropping the connection, and has a client that is gone found out. */
    private static final Duration PING_PERIOD = Duration.ofMinutes(2);

    private static final Duration MOST_SILENCE = Duration.ofMinutes(5);

    private final HttpExchange exchange;
    private final Allowance room;
    private final Taker taker;
    private final FrameDecoder decoder;
    private final FragmentJoiner joiner;
    private final EmbeddedChannel codec;

    /** Receives the client's text messages. */
    public interface Taker {
        /** A text in UTF-8. */
        void text(byte[] text);

        /** The connection has ended; called once. */
        void closed();
    }

    private WebSocket(HttpExchange exchange, int mostOctets, Allowance room, Taker taker) {
        this.exchange = exchange;
        this.room = room;
        this.taker = taker;
        this.decoder = new FrameDecoder(mostOctets);
        this.joiner = new FragmentJoiner(mostOctets);
        this.codec = new EmbeddedChannel(new WebSocket13FrameEncoder(false), decoder, new Utf8FrameValidator(), joiner);
    }

    /** Whether a request wants to become a WebSocket in which {@code protocol} is spoken; one that does not has been answered. */
    public static boolean isWanted(HttpExchange exchange, String protocol) {
        HttpRequest request = exchange.request();
        boolean isUpgrade = names(request, "Upgrade").contains("websocket")
                && names(request, "Connection").contains("upgrade")
                && request.field("Sec-WebSocket-Version")
                        .filter(VERSION::equals)
                        .isPresent();
        if (!isUpgrade) {
            refuse(exchange, 426, "this is the place for WebSocket, version " + VERSION);
        } else if (!isKey(request.field("Sec-WebSocket-Key").orElse(""))) {
            refuse(exchange, 400, "Sec-WebSocket-Key must have " + KEY_BYTES + " octets in Base64");
        } else if (!names(request, "Sec-WebSocket-Protocol").contains(protocol)) {
            refuse(exchange, 400, "the protocol here is '" + protocol + "': name it in Sec-WebSocket-Protocol");
        }
        return !exchange.isBegun();
    }

    /** The members of a list in small letters. */
    private static List<String> names(HttpRequest request, String field) {
        String all = String.join(",", request.fields().getOrDefault(field, List.of()));
        return Arrays.stream(all.split(","))
                .map(name -> LinearText.lower(name.strip()))
                .toList();
    }

    private static boolean isKey(String key) {
        try {
            return Base64.getDecoder().decode(key).length == KEY_BYTES;
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    private static void refuse(HttpExchange exchange, int status, String text) {
        exchange.send(
                status,
                Map.of(
                        "Content-Type", "text/plain",
                        "Connection", "Upgrade",
                        "Upgrade", "websocket",
                        "Sec-WebSocket-Version", VERSION),
                (text + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Accepts what {@link #isWanted} found. Each text of the client, of at most {@code mostOctets}, goes to {@code taker}; a longer one, a binary one and what
     * is no WebSocket end the connection with the reason, and so does one for which there is no {@code room}.
     */
    public static WebSocket accept(
            HttpExchange exchange, String protocol, int mostOctets, Allowance room, Taker taker) {
        String key = exchange.request().field("Sec-WebSocket-Key").orElseThrow();
        exchange.begin(
                101,
                Map.of(
                        "Connection",
                        "Upgrade",
                        "Upgrade",
                        "websocket",
                        "Sec-WebSocket-Accept",
                        acceptance(key),
                        "Sec-WebSocket-Protocol",
                        protocol),
                OptionalLong.empty());
        WebSocket socket = new WebSocket(exchange, mostOctets, room, taker);
        exchange.listen(MOST_SILENCE, socket::read);
        exchange.onOver(socket::over);
        var _ = exchange.after(PING_PERIOD, socket::ping);
        return socket;
    }

    private static String acceptance(String key) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-1");
            return Base64.getEncoder()
                    .encodeToString(digest.digest((key + ACCEPTANCE).getBytes(StandardCharsets.US_ASCII)));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-1", impossible);
        }
    }

    private void read(ByteBuffer bytes) {
        for (int at = bytes.position(); at < bytes.limit() && !exchange.isEnded(); at += PIECE_OCTETS) {
            if (at > bytes.position()) {
                takeTurn();
            }
            readPiece(bytes.slice(at, Math.min(PIECE_OCTETS, bytes.limit() - at)));
        }
    }

    private void readPiece(ByteBuffer bytes) {
        long overhead = joiner.overheadOctets();
        if (!room.take(bytes.remaining())) {
            close(WebSocketCloseStatus.TRY_AGAIN_LATER);
            return;
        }
        try {
            codec.writeInbound(Unpooled.copiedBuffer(bytes));
        } catch (CodecException malformed) {
            // The decoder has written why.
            transmit();
            close(WebSocketCloseStatus.MESSAGE_TOO_BIG);
            return;
        }
        if (!room.take(joiner.overheadOctets() - overhead)) {
            close(WebSocketCloseStatus.TRY_AGAIN_LATER);
        }
        while (!exchange.isEnded()) {
            WebSocketFrame frame = codec.readInbound();
            if (frame == null) {
                return;
            }
            try {
                take(frame);
            } finally {
                ReferenceCountUtil.release(frame);
            }
            if (!codec.inboundMessages().isEmpty()) {
                takeTurn();
            }
        }
    }

    /** One read can hold thousands of frames. */
    private void takeTurn() {
        exchange.user().ifPresent(Turns::takeFor);
        Turns.next();
    }

    private void take(WebSocketFrame frame) {
        switch (frame) {
            case TextWebSocketFrame text -> {
                taker.text(ByteBufUtil.getBytes(text.content()));
                room.giveBack();
                long unread = decoder.shrink(codec) + joiner.overheadOctets();
                if (unread > 0 && !exchange.isEnded() && !room.take(unread)) { // An ended one gives nothing back.
                    close(WebSocketCloseStatus.TRY_AGAIN_LATER);
                }
            }
            case PingWebSocketFrame ping -> {
                passed(ping);
                send(new PongWebSocketFrame(ping.content().retain()));
            }
            case PongWebSocketFrame pong -> passed(pong); // The client is there, which is all that was asked.
            case CloseWebSocketFrame _ -> close(WebSocketCloseStatus.NORMAL_CLOSURE);
            default -> close(WebSocketCloseStatus.INVALID_MESSAGE_TYPE);
        }
    }

    /** It may have come within a text, whose octets stay counted. */
    private void passed(WebSocketFrame control) {
        var _ = room.take(-CONTROL_OCTETS - control.content().readableBytes());
    }

    private void ping() {
        if (!exchange.isEnded()) {
            send(new PingWebSocketFrame());
            var _ = exchange.after(PING_PERIOD, this::ping);
        }
    }

    /** Sends a text in UTF-8; waits while the client does not read. */
    public void send(byte[] text) {
        send(new TextWebSocketFrame(Unpooled.wrappedBuffer(text)));
    }

    private void send(WebSocketFrame frame) {
        codec.writeOutbound(frame);
        transmit();
    }

    private void transmit() {
        for (ByteBuf bytes = codec.readOutbound(); bytes != null; bytes = codec.readOutbound()) {
            exchange.write(ByteBuffer.wrap(ByteBufUtil.getBytes(bytes)));
            bytes.release();
        }
    }

    /** Ends the connection: the client may not go on. */
    public void end() {
        close(WebSocketCloseStatus.POLICY_VIOLATION);
    }

    private void close(WebSocketCloseStatus status) {
        if (!exchange.isEnded()) {
            if (codec.isOpen()) {
                send(new CloseWebSocketFrame(status));
            }
            exchange.end();
        }
    }

    private void over() {
        room.giveBack();
        codec.finishAndReleaseAll();
        taker.closed();
    }
}
