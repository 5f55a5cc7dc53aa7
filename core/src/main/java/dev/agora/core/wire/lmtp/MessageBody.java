package dev.agora.core.wire.lmtp;

import dev.agora.core.mail.Spool;
import dev.agora.core.mime.ByteScan;
import java.nio.ByteBuffer;

/**
 * Spools the bytes of one incoming message. Bytes beyond the limit are counted and dropped. Only CRLF.CRLF ends DATA: a
 * lone CR or LF is content (RFC 5321 §2.3.8, §4.1.1.4). Confined to its session.
 */
final class MessageBody {
    private final int limit;
    private final Spool spool;
    private boolean isTooLarge;
    private Line state = Line.START;

    /** The state of the DATA parser within a line. */
    private enum Line {
        START,
        DOT,
        DOT_CR,
        INSIDE,
        CR
    }

    MessageBody(int limit, Spool spool) {
        this.limit = limit;
        this.spool = spool;
    }

    boolean isTooLarge() {
        return isTooLarge;
    }

    Spool spool() {
        return spool;
    }

    /** Takes bytes of DATA, removing dot-stuffing; true when the end was reached, after which no byte is taken. */
    boolean takeData(ByteBuffer input) {
        while (input.hasRemaining()) {
            byte next = input.get();
            switch (state) {
                case START -> {
                    if (next == '.') {
                        state = Line.DOT;
                    } else {
                        inside(next);
                    }
                }
                case DOT -> {
                    if (next == '\r') {
                        state = Line.DOT_CR;
                    } else {
                        inside(next);
                    }
                }
                case DOT_CR -> {
                    if (next == '\n') {
                        return true;
                    }
                    // The dot was stuffing and the CR is content.
                    add((byte) '\r');
                    inside(next);
                }
                case INSIDE -> inside(next);
                case CR -> {
                    add(next);
                    state = next == '\n' ? Line.START : next == '\r' ? Line.CR : Line.INSIDE;
                }
            }
            if (state == Line.INSIDE) {
                takeText(input);
            }
        }
        return false;
    }

    /** Takes all up to the next dot at once: nothing else can be stuffing, or end the message. */
    private void takeText(ByteBuffer input) {
        int from = input.position();
        int to = ByteScan.indexOf(input, (byte) '.', from, input.limit());
        takeChunk(input, to - from);
        if (to - from >= 2 && input.get(to - 2) == '\r' && input.get(to - 1) == '\n') {
            state = Line.START;
        } else if (to > from && input.get(to - 1) == '\r') {
            state = Line.CR;
        }
    }

    /** Takes {@code count} bytes of a BDAT chunk. */
    void takeChunk(ByteBuffer input, int count) {
        if (isTooLarge || spool.octets() + count > limit) {
            drop();
            input.position(input.position() + count);
            return;
        }
        spool.write(input, count);
    }

    private void inside(byte next) {
        add(next);
        state = next == '\r' ? Line.CR : Line.INSIDE;
    }

    private void add(byte next) {
        if (isTooLarge || spool.octets() == limit) {
            drop();
            return;
        }
        spool.write(next);
    }

    private void drop() {
        if (!isTooLarge) {
            isTooLarge = true;
            spool.close();
        }
    }
}
