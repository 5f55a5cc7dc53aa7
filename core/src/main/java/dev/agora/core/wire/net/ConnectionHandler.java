package dev.agora.core.wire.net;

import java.nio.ByteBuffer;

/** Runs a protocol on one connection. Calls never overlap and run on a virtual thread, so they may block. */
public interface ConnectionHandler {
    /** The connection is open, with TLS done where it is implicit: greet. */
    void opened();

    /** Bytes came. What is left in {@code input} on return is dropped; after {@link Connection#startTls} leave all of it. */
    void received(ByteBuffer input);

    /** All bytes of one read of the socket were {@link #received}; TLS and compression cut them into pieces. The client may wait for replies now. */
    default void readComplete() {}

    /** Nothing came for the connection's idle timeout: say goodbye and close. */
    void idledOut();

    /** The server ends, or cannot serve for now: say goodbye with the reason, a line of US-ASCII. The connection is closed afterwards. */
    void shutdown(String reason);

    /** The connection is gone; the last call. */
    void closed();
}
