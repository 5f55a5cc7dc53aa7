package dev.agora.core.wire.jmap;

import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import com.fasterxml.jackson.databind.JsonNode;
import dev.agora.core.runtime.Allowance;
import dev.agora.core.wire.http.HttpBody;
import dev.agora.core.wire.jmap.call.Json;
import dev.agora.core.wire.jmap.call.RequestError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The body of a request in JSON. Confined to its connection. */
public final class JsonBody implements HttpBody {
    /** Parsing takes several times the length of a text before anything can be counted, so longer texts take turns. */
    private static final int SHORT_OCTETS = 64 * 1024;

    private static final Object TURN = new Object();

    private final int mostOctets;
    private final Allowance room;
    private final Consumer<RequestError> refusal;
    private final Taker taker;

    /** Grows by small blocks, so it takes what is counted. */
    private ByteArrayBuilder body = new ByteArrayBuilder();

    /** Answers when the body is whole. */
    @FunctionalInterface
    public interface Taker {
        /** Takes the value; a missing node when the body is empty. @throws RequestError to answer with it */
        void take(JsonNode value) throws RequestError;
    }

    /**
     * Hands a body of so many octets at most to {@code taker}; {@code refusal} answers when it is longer, no JSON, or more than there is room for. The room is
     * held until the answer is on its way.
     */
    public JsonBody(int mostOctets, Allowance room, Consumer<RequestError> refusal, Taker taker) {
        this.mostOctets = mostOctets;
        this.room = room;
        this.refusal = refusal;
        this.taker = taker;
    }

    @Override
    public void data(ByteBuffer piece) {
        if (body.size() + piece.remaining() > mostOctets) {
            refusal.accept(RequestError.limit("maxSizeRequest", "a request has at most " + mostOctets + " octets"));
            return;
        }
        if (!room.take(piece.remaining())) {
            refusal.accept(busy());
            return;
        }
        byte[] bytes = new byte[piece.remaining()];
        piece.get(bytes);
        body.write(bytes);
    }

    @Override
    public void end() {
        try {
            taker.take(parse(takeText(), room));
        } catch (RequestError error) {
            refusal.accept(error);
        } finally {
            room.giveBack();
        }
    }

    private byte[] takeText() {
        byte[] text = body.toByteArray();
        body = new ByteArrayBuilder(0);
        return text;
    }

    /** Reads a text whose octets {@code room} counts already, and counts what its values take beyond them. @throws RequestError when it is no JSON, or too much */
    static JsonNode parse(byte[] text, Allowance room) throws RequestError {
        if (text.length <= SHORT_OCTETS) {
            return parseNow(text, room);
        }
        synchronized (TURN) {
            return parseNow(text, room);
        }
    }

    /** Reads what another node passes on, in turns with the requests of this one. */
    static JsonNode parseRelayed(byte[] text) throws IOException {
        if (text.length <= SHORT_OCTETS) {
            return Json.read(text);
        }
        synchronized (TURN) {
            return Json.read(text);
        }
    }

    private static JsonNode parseNow(byte[] text, Allowance room) throws RequestError {
        try {
            JsonNode value = Json.request(text);
            if (!room.take(Math.max(0, Json.weight(value) - text.length))) {
                room.giveBack();
                throw busy();
            }
            return value;
        } catch (IOException malformed) {
            throw RequestError.notJson(malformed);
        }
    }

    @Override
    public void aborted() {
        room.giveBack();
    }

    /** What a client is told whose requests fill the room that it may have. */
    static RequestError busy() {
        return RequestError.http(503, "you have too much under way on this node: send less at once, or try again");
    }
}
