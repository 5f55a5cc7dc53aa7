package dev.agora.core.wire.net;

import java.time.Duration;

/**
 * Bounds of a server.
 *
 * @param connections most connections at a time
 * @param outboxBytes sent bytes that may wait for the client before its session waits
 * @param unreadBytes the same for all connections of the process together, see {@link Outbox}
 * @param slowest how long a client may read no piece of a full outbox before it is cut
 * @param idle how long it may be silent at first; see {@link Connection#idleTimeout}
 * @param threads event loop threads
 */
public record NetLimits(
        int connections, int outboxBytes, long unreadBytes, Duration slowest, Duration idle, int threads) {
    static final int MOST_CONNECTIONS = 50_000;

    /** A connection takes up to a third of this, and no budget counts it. */
    private static final int HEAP_BYTES_EACH = 32 * 1024;

    /** Checks the ranges. */
    public NetLimits {
        if (connections < 1 || outboxBytes < 1024 || threads < 1) {
            throw new IllegalArgumentException(
                    "connections and threads must be positive and outboxBytes at least 1024, were " + connections + ", "
                            + threads + ", " + outboxBytes);
        }
    }

    /** The usual bounds with the given silence allowed at first. */
    public static NetLimits standard(Duration idle) {
        return standard(idle, Runtime.getRuntime().maxMemory());
    }

    /** The same for a heap of this size, which is also the JVM's limit for buffers outside the heap. */
    static NetLimits standard(Duration idle, long heapBytes) {
        int connections = (int) Math.min(MOST_CONNECTIONS, heapBytes / HEAP_BYTES_EACH);
        return new NetLimits(connections, 1 << 20, heapBytes / 4, Duration.ofMinutes(1), idle, 2);
    }
}
