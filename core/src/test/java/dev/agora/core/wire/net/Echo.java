package dev.agora.core.wire.net;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A protocol for tests: says who the client is, then repeats what comes. */
record Echo(Connection connection) implements ConnectionHandler {
    @Override
    public void opened() {
        String greeting = connection.peer().getHostAddress() + (connection.isSecure() ? " secure\n" : " in clear\n");
        connection.send(greeting.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void received(ByteBuffer input) {
        connection.send(input);
    }

    @Override
    public void idledOut() {
        connection.close();
    }

    @Override
    public void shutdown(String reason) {
        connection.flush();
    }

    @Override
    public void closed() {
        // Nothing is held.
    }
}
