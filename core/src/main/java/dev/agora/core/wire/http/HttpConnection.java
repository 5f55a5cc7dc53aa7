package dev.agora.core.wire.http;

import dev.agora.core.runtime.Allowance;
import dev.agora.core.runtime.Room;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.runtime.UncaughtFailures;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.security.AddressRanges;
import dev.agora.core.security.ProtocolWatch;
import dev.agora.core.wire.net.Connection;
import dev.agora.core.wire.net.ConnectionHandler;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One client's connection: its requests one after another. Confined to the connection's serial thread. */
final class HttpConnection implements ConnectionHandler, HttpReader.Taker {
    /** However slowly a head drips in, it takes no longer. */
    private static final Duration HEAD_TIME = Duration.ofSeconds(20);

    /** A head as short as this needs no allowance: whoever wants something small gets it. */
    private static final int FREE_OCTETS = 2048;

    /** What the reader keeps after ordinary requests needs none either. */
    private static final int FREE_KEPT = 8 * 1024;

    /** The reader keeps no more of one request. */
    private static final int MOST_KEPT = 64 * 1024;

    private static final Duration BODY_TIME = Duration.ofMinutes(15);

    /** For a request without a password or token, as IMAP has for a login. */
    private static final Duration STRANGERS_BODY_TIME = Duration.ofMinutes(1);

    /** Bytes that are read and dropped after an early answer, so that the client gets to see it. */
    private static final long MOST_DROPPED = 64L << 20;

    private final Connection connection;
    private final HttpService service;
    private final ProtocolWatch watch;
    private final Allowance room;
    private final ForwardedFor forwarded;
    private final WallClock clock;
    private @Nullable HttpReader reader = new HttpReader();
    private @Nullable HttpExchange exchange;
    private HttpBody body = HttpBody.IGNORED;
    private @Nullable Runnable deadline;
    private long dropped;
    private long requestOctets;

    /** The longest request since somebody logged in. The reader's buffers stay as large, so its room stays taken. */
    private long counted = FREE_OCTETS;

    /** After a login, those buffers count for the user. */
    private Allowance kept = Allowance.UNBOUNDED;

    HttpConnection(
            Connection connection,
            HttpService service,
            ProtocolWatch watch,
            Allowance room,
            AddressRanges proxies,
            WallClock clock) {
        this.connection = connection;
        this.service = service;
        this.watch = watch;
        this.room = room;
        this.forwarded = new ForwardedFor(connection.peer(), proxies);
        this.clock = clock;
    }

    @Override
    public void opened() {
        expect(HEAD_TIME);
    }

    private void expect(Duration time) {
        settle();
        deadline = connection.after(time, connection::close);
    }

    private void settle() {
        if (deadline != null) {
            deadline.run();
            deadline = null;
        }
    }

    @Override
    public void received(ByteBuffer input) {
        HttpReader open = reader;
        if (open == null) {
            hear(input);
            return;
        }
        if (exchange == null && deadline == null) {
            expect(HEAD_TIME);
        }
        if ((exchange == null || exchange.user().isEmpty()) && !hasRoom(input.remaining())) {
            connection.close();
            return;
        }
        open.read(input, this);
        kept.giveBack();
        int excess = open.keptOctets() - FREE_KEPT;
        if (reader != null && excess > 0 && !kept.take(excess)) {
            connection.close();
        }
    }

    private boolean hasRoom(int octets) {
        requestOctets = Math.min(MOST_KEPT, requestOctets + octets);
        long more = requestOctets - counted;
        counted = Math.max(counted, requestOctets);
        return more <= 0 || room.take(more);
    }

    /** A stream has the connection to itself. */
    private void hear(ByteBuffer input) {
        HttpExchange stream = exchange;
        if (stream != null) {
            try {
                stream.heard(input);
            } catch (RuntimeException fault) {
                fail(stream, fault);
            }
        }
    }

    @Override
    public boolean isOpen() {
        return reader != null && !connection.isClosing();
    }

    @Override
    public void head(HttpRequest request, boolean isOldClient) {
        settle();
        HttpExchange begun = new HttpExchange(connection, request, clock, isOldClient);
        exchange = begun;
        dropped = 0;
        try {
            if (connection.standsFor(forwarded.client(request))) {
                body = service.begin(begun);
            } else {
                refuse(begun, 403, "your address is blocked");
            }
        } catch (RuntimeException fault) {
            fail(begun, fault);
        }
        if (begun.user().isPresent()) {
            kept.giveBack();
            kept = Room.USERS.of(begun.user().get());
            counted = FREE_OCTETS;
            room.giveBack();
        }
        expect(begun.user().isPresent() ? BODY_TIME : STRANGERS_BODY_TIME);
        begun.askForBody();
    }

    @Override
    public void data(ByteBuffer piece) {
        HttpExchange open = exchange;
        if (open != null && open.isBegun()) {
            dropped += piece.remaining();
            if (dropped > MOST_DROPPED) {
                connection.close();
            }
            return;
        }
        try {
            body.data(piece);
        } catch (RuntimeException fault) {
            fail(open, fault);
        }
        if (open != null && open.isBegun()) {
            abort();
        }
    }

    private void abort() {
        HttpBody left = body;
        body = HttpBody.IGNORED;
        left.aborted();
    }

    @Override
    public void end() {
        HttpExchange whole = exchange;
        if (whole == null) {
            return;
        }
        settle();
        requestOctets = 0;
        if (whole.isBegun()) {
            abort();
        } else {
            HttpBody last = body;
            body = HttpBody.IGNORED;
            try {
                last.end();
            } catch (RuntimeException fault) {
                fail(whole, fault);
            }
        }
        if (!whole.isEnded()) {
            whole.onOver(connection::close);
            stream(whole.mostSilence());
        } else if (whole.keepsConnection()) {
            exchange = null;
            var _ = connection.standsFor(forwarded.peer()); // A proxy's next request may be another client's.
        } else {
            connection.close(); // Not earlier: a client that still sends would get a reset instead of the answer.
        }
    }

    /** The answer goes on for long and is the last one: gives back what only requests need. */
    private void stream(Duration mostSilence) {
        closeReader();
        connection.idleTimeout(mostSilence);
        connection.rest();
    }

    private void fail(@Nullable HttpExchange failed, RuntimeException fault) {
        UncaughtFailures.report("http-" + connection.id(), fault);
        if (failed != null && !failed.isBegun()) {
            boolean isAway = fault instanceof UnavailableException;
            failed.send(isAway ? 503 : 500, isAway ? Map.of("Retry-After", "1") : Map.of(), new byte[0]);
        } else {
            connection.close();
        }
    }

    @Override
    public void malformed(String text) {
        watch.broken(connection.peer());
        unacceptable(400, text);
    }

    @Override
    public void unacceptable(int status, String text) {
        if (exchange != null && exchange.isBegun()) {
            connection.close(); // A second answer would be taken for that of the next request.
            return;
        }
        HttpRequest unknown = new HttpRequest("", "", Map.of(), new TreeMap<>());
        refuse(new HttpExchange(connection, unknown, clock, false), status, text);
    }

    private void refuse(HttpExchange last, int status, String text) {
        last.closes();
        last.send(status, Map.of("Content-Type", "text/plain"), (text + "\n").getBytes(StandardCharsets.UTF_8));
        connection.close();
    }

    @Override
    public void idledOut() {
        connection.close();
    }

    @Override
    public void shutdown(String reason) {
        connection.close();
    }

    @Override
    public void closed() {
        settle();
        abort();
        room.giveBack();
        kept.giveBack();
        HttpExchange open = exchange;
        exchange = null;
        if (open != null) {
            open.closed();
        }
        closeReader();
    }

    private void closeReader() {
        if (reader != null) {
            reader.close();
            reader = null;
        }
    }
}
