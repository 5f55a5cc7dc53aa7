package dev.agora.core.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agora.core.wire.net.LineReader;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Parts that two sides send each other: a JSON value in one line, then bytes in chunks, each behind its length of 4 bytes, and a length of 0.
 * Sending blocks while the other side reads nothing. One thread at a time reads; whole parts may be sent by several threads, bytes by one.
 */
public final class PartChannel implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final SocketChannel channel;
    private final LineReader reader;
    private final DataOutputStream out;

    /** Gathers the bytes of a part into large chunks: an import writes them line by line. */
    private final ByteBuffer gathered = ByteBuffer.allocate(BUFFER_BYTES);
    /** Bytes of the present chunk that were not read; 0 behind the last chunk. */
    private int unread;

    PartChannel(SocketChannel channel, LineReader reader) {
        this.channel = channel;
        this.reader = reader;
        this.out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES));
    }

    /** The next part, without its bytes; passes over what was not read of the last one. Empty when the other side has closed. */
    public Optional<JsonNode> next() throws IOException {
        readTo(OutputStream.nullOutputStream());
        Optional<String> line = reader.line();
        if (line.isEmpty()) {
            return Optional.empty();
        }
        JsonNode head = JSON.readTree(line.get());
        if (head.has("error")) {
            return Optional.of(head); // The last one, also of a node that knows no such command.
        }
        unread = reader.number();
        return Optional.of(head);
    }

    /** Reads some bytes of the part; returns how many, or -1 when there are no more. */
    public int read(byte[] target) throws IOException {
        if (unread == 0) {
            return -1;
        }
        int some = Math.min(unread, target.length);
        reader.bytes(target, some);
        unread -= some;
        if (unread == 0) {
            unread = reader.number();
        }
        return some;
    }

    /** Reads the remaining bytes of the part into {@code target}. */
    public void readTo(OutputStream target) throws IOException {
        byte[] chunk = new byte[unread == 0 ? 0 : BUFFER_BYTES];
        for (int count = read(chunk); count >= 0; count = read(chunk)) {
            target.write(chunk, 0, count);
        }
    }

    /** Sends a part without bytes, at once. */
    public synchronized void send(JsonNode head) throws IOException {
        begin(head);
        end();
        flush();
    }

    /** Begins a part: its bytes and {@link #end} follow. */
    public synchronized void begin(JsonNode head) throws IOException {
        out.write((head + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Sends bytes of the part that was begun. */
    public synchronized void write(byte[] bytes, int offset, int count) throws IOException {
        for (int done = 0; done < count; ) {
            int some = Math.min(count - done, gathered.remaining());
            gathered.put(bytes, offset + done, some);
            done += some;
            if (!gathered.hasRemaining()) {
                sendGathered();
            }
        }
    }

    private void sendGathered() throws IOException {
        if (gathered.position() > 0) {
            out.writeInt(gathered.position());
            out.write(gathered.array(), 0, gathered.position());
            gathered.clear();
        }
    }

    /** Ends the part that was begun; it may wait for {@link #flush}. */
    public synchronized void end() throws IOException {
        sendGathered();
        out.writeInt(0);
    }

    /** Sends what waits. */
    public synchronized void flush() throws IOException {
        sendGathered();
        out.flush();
    }

    /** The next part, which must come. @throws EOFException when the other side has closed */
    public JsonNode require() throws IOException {
        return next().orElseThrow(() -> new EOFException("the other side ended before it had finished"));
    }

    /** Ends the connection. Idempotent. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
