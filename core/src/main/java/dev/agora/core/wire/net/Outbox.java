package dev.agora.core.wire.net;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bytes that a connection has sent and that the system has not taken yet. They lie outside the heap, where the log and the other nodes need memory too.
 * So when all outboxes together hold half of {@link NetLimits#unreadBytes}, each takes one piece at a time; beyond the whole, a client has a second to read
 * its piece. Confined to the connection's serial thread.
 */
final class Outbox {
    private static final int PIECE_BYTES = 64 * 1024;
    private static final int FLOOD_BYTES = 16 * PIECE_BYTES;
    private static final Duration HURRY = Duration.ofSeconds(1);

    /** The memory is the process's, so all servers count here. */
    private static final AtomicLong OF_PROCESS = new AtomicLong();

    private final Channel channel;
    private final NetLimits limits;
    private final AtomicInteger piecesGone = new AtomicInteger(); // Counted by the event loop.

    Outbox(Channel channel, NetLimits limits) {
        this.channel = channel;
        this.limits = limits;
    }

    /** Whether a sender may go on without waiting for the client. */
    boolean hasRoom() {
        return channel.isWritable() && OF_PROCESS.get() <= limits.unreadBytes() / 2;
    }

    /** Whether far more waits than a sender puts here. The JDK's TLS answers each {@code KeyUpdate} (RFC 8446 §4.6.3), also to a client that reads nothing. Safe for all threads. */
    boolean isFlooded() {
        return channel.isOpen() && channel.bytesBeforeWritable() - limits.outboxBytes() > FLOOD_BYTES;
    }

    /** How many pieces have left so far. */
    int piecesGone() {
        return piecesGone.get();
    }

    /** Adds bytes, which leave with the channel's next flush. When they cannot be sent, the connection ends: the client must not get a stream with a hole. */
    ChannelFuture add(ByteBuffer bytes) {
        int count = bytes.remaining();
        OF_PROCESS.addAndGet(count);
        ChannelPromise written = channel.newPromise().addListener(outcome -> {
            OF_PROCESS.addAndGet(-count);
            piecesGone.incrementAndGet();
            if (!outcome.isSuccess()) {
                var _ = channel.close();
            }
        });
        return channel.write(Unpooled.wrappedBuffer(bytes), written);
    }

    /** Sends bytes, and waits while there is no room; false when the client is too slow. */
    boolean send(ByteBuffer bytes) {
        for (int from = bytes.position(); from < bytes.limit() && channel.isOpen(); from += PIECE_BYTES) {
            ChannelFuture written = add(bytes.slice(from, Math.min(PIECE_BYTES, bytes.limit() - from)));
            // A flush from this thread would make Netty keep five more objects for the connection.
            channel.eventLoop().execute(channel::flush);
            if (!hasRoom() && !awaitWhileReading(written)) {
                return false;
            }
        }
        return true;
    }

    /** A phone may need minutes for a full outbox, so the wait begins again whenever a piece has left. */
    private boolean awaitWhileReading(ChannelFuture written) {
        int before;
        do {
            before = piecesGone.get();
            Duration patience = OF_PROCESS.get() > limits.unreadBytes() ? HURRY : limits.slowest();
            if (written.awaitUninterruptibly(patience.toMillis())) {
                return true;
            }
        } while (piecesGone.get() != before);
        return false;
    }
}
