package dev.agora.core.wire.http;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.wire.net.Connection;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Date;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request and its answer. An answer that is not ended when the request's body is whole is a stream: it keeps the connection to itself, and whoever began
 * it goes on by {@link #post} and {@link #after}. Confined to the connection's serial thread but for {@link #post} and {@link #cutAfter}.
 */
public final class HttpExchange {
    /** The fields of an answer of server-sent events. Without the second one nginx holds the events back until its buffer is full. */
    public static final Map<String, String> EVENT_STREAM =
            Map.of("Content-Type", "text/event-stream", "X-Accel-Buffering", "no");

    private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] LINE_END = {'\r', '\n'};
    private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    private static final Duration STREAM_IDLE = Duration.ofDays(1);

    private final Connection connection;
    private final HttpRequest request;
    private final WallClock clock;
    private final boolean isOldClient;
    private boolean keepsConnection;
    private boolean isBodyHeldBack;
    private @Nullable AccountId user;
    private boolean isBegun;
    private boolean isEnded;
    private boolean isChunked;
    private Runnable release = () -> {};
    private Consumer<ByteBuffer> listener = bytes -> {};
    private Duration mostSilence = STREAM_IDLE;

    HttpExchange(Connection connection, HttpRequest request, WallClock clock, boolean isOldClient) {
        this.connection = connection;
        this.request = request;
        this.clock = clock;
        this.isOldClient = isOldClient;
        String wish = LinearText.lower(request.field("Connection").orElse(""));
        this.keepsConnection = isOldClient ? wish.contains("keep-alive") : !wish.contains("close");
        this.isBodyHeldBack = !isOldClient && request.field("Expect").orElse("").equalsIgnoreCase("100-continue");
    }

    /** The head of the request. */
    public HttpRequest request() {
        return request;
    }

    /** Whoever asks has logged in. */
    public void loggedIn(AccountId account) {
        user = account;
        connection.loggedIn(account);
    }

    /** Who has logged in; empty while nobody has. */
    Optional<AccountId> user() {
        return Optional.ofNullable(user);
    }

    /** Where the client is. */
    public InetAddress peer() {
        return connection.peer();
    }

    /** Whether an answer was begun. */
    boolean isBegun() {
        return isBegun;
    }

    /** Whether the answer is whole. */
    public boolean isEnded() {
        return isEnded;
    }

    /** Whether the client is gone; what is written is dropped. */
    public boolean isClosed() {
        return connection.isClosing();
    }

    /** The connection ends with this answer. */
    void closes() {
        keepsConnection = false;
    }

    boolean keepsConnection() {
        return keepsConnection;
    }

    /** Asks for a body that the client holds back (RFC 9110 §10.1.1), unless the request has its answer already. */
    void askForBody() {
        if (isBodyHeldBack && isBegun) {
            // The client may send the body or not: what follows cannot be told apart.
            connection.close();
        } else if (isBodyHeldBack) {
            isBodyHeldBack = false;
            connection.send(CONTINUE);
            connection.flush();
        }
    }

    /** Answers with a body in one piece. */
    public void send(int status, Map<String, String> fields, byte[] body) {
        begin(status, fields, OptionalLong.of(body.length));
        write(ByteBuffer.wrap(body));
        end();
    }

    /** Begins an answer; without a length it goes on until {@link #end}, and is the last one of its connection. @throws IllegalStateException when one was begun already */
    public void begin(int status, Map<String, String> fields, OptionalLong octets) {
        if (isBegun) {
            throw new IllegalStateException("a request has one answer");
        }
        isBegun = true;
        boolean hasBody = status >= 200 && status != 204 && status != 304;
        isChunked = hasBody && octets.isEmpty() && !isOldClient;
        keepsConnection &= !isBodyHeldBack && (!hasBody || octets.isPresent());
        StringBuilder head = new StringBuilder(256)
                .append("HTTP/1.1 ")
                .append(status)
                .append(' ')
                .append(HttpResponseStatus.valueOf(status).reasonPhrase())
                .append("\r\nDate: ")
                .append(DateFormatter.format(Date.from(clock.instant())))
                .append("\r\n");
        fields.forEach((name, value) ->
                head.append(name).append(": ").append(oneLine(value)).append("\r\n"));
        if (hasBody && octets.isPresent()) {
            head.append("Content-Length: ").append(octets.getAsLong()).append("\r\n");
        }
        head.append(isChunked ? "Transfer-Encoding: chunked\r\n" : "")
                .append(keepsConnection ? (isOldClient ? "Connection: keep-alive\r\n" : "") : "Connection: close\r\n")
                .append("\r\n");
        connection.send(head.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /** What a client sent must not add fields to the answer. */
    private static String oneLine(String value) {
        return value.replaceAll("[\\x00-\\x08\\x0A-\\x1F\\x7F]", " ");
    }

    /** Writes the next bytes of the body, which nobody changes afterwards; waits while the client does not read. */
    public void write(ByteBuffer bytes) {
        if (!bytes.hasRemaining() || request.method().equals("HEAD")) {
            return;
        }
        if (isChunked) {
            connection.send((Integer.toHexString(bytes.remaining()) + "\r\n").getBytes(StandardCharsets.US_ASCII));
        }
        connection.send(bytes);
        if (isChunked) {
            connection.send(LINE_END);
        }
    }

    /** The answer is whole; idempotent. */
    public void end() {
        if (isEnded) {
            return;
        }
        isEnded = true;
        if (isChunked && !request.method().equals("HEAD")) {
            connection.send(LAST_CHUNK);
        }
        release.run();
    }

    /** Runs {@code task} on the connection's thread, unless it is gone; for all threads. */
    public void post(Runnable task) {
        connection.post(task);
    }

    /** {@link Connection#cutAfter}. */
    public void cutAfter(Duration delay, BooleanSupplier isDue) {
        connection.cutAfter(delay, isDue);
    }

    /** Runs {@code task} like {@link #post} after {@code delay}; the result cancels it. */
    public Runnable after(Duration delay, Runnable task) {
        return connection.after(delay, task);
    }

    /** Calls {@code over} once, when the answer is whole or the connection is gone; after those that were given earlier. */
    public void onOver(Runnable over) {
        Runnable earlier = release;
        release = () -> {
            earlier.run();
            over.run();
        };
    }

    /** Hands what the client says on, after an answer that makes the connection a stream, to {@code taker}; ends the connection when it is silent for so long. */
    void listen(Duration silence, Consumer<ByteBuffer> taker) {
        mostSilence = silence;
        listener = taker;
    }

    void heard(ByteBuffer bytes) {
        listener.accept(bytes);
    }

    Duration mostSilence() {
        return mostSilence;
    }

    void closed() {
        if (!isEnded) {
            isEnded = true;
            release.run();
        }
    }
}
