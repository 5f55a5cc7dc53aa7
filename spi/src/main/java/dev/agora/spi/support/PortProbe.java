package dev.agora.spi.support;

import dev.agora.spi.ServerAddress;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;

/**
 * Finds out what listens on a port after a client failed to connect there. Client libraries give no consistent error
 * for a server of another protocol. Blocks for two seconds at most, after the name is resolved.
 *
 * @since 1.2
 */
public final class PortProbe {
    private static final int CONNECT_MILLIS = 1_000;
    private static final int GREETING_MILLIS = 300;
    private static final int ANSWER_MILLIS = 700;
    private static final int SHOWN_BYTES = 60;

    /** The result of a probe. */
    public sealed interface Finding {
        /** A server accepts the connection and sends {@code line} first. */
        record Speaking(String line) implements Finding {}

        /** A server accepts the connection and closes it without sending anything. */
        record Closing() implements Finding {}

        /** A server accepts the connection and sends nothing. */
        record Silent() implements Finding {}

        /** No server accepts the connection. */
        record Nobody() implements Finding {}
    }

    private PortProbe() {}

    /** Listens; when nothing is said, says {@code question}, unless that is empty, and listens once more. */
    public static Finding look(ServerAddress address, String question) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            return heard(socket, question);
        } catch (IOException | IllegalArgumentException unreachable) {
            return new Finding.Nobody();
        }
    }

    private static Finding heard(Socket socket, String question) throws IOException {
        try {
            Finding greeting = said(socket, GREETING_MILLIS);
            if (!(greeting instanceof Finding.Silent) || question.isEmpty()) {
                return greeting;
            }
            socket.getOutputStream().write(question.getBytes(StandardCharsets.US_ASCII));
            return said(socket, ANSWER_MILLIS);
        } catch (SocketException reset) {
            return new Finding.Closing();
        }
    }

    private static Finding said(Socket socket, int millis) throws IOException {
        socket.setSoTimeout(millis);
        try {
            InputStream in = socket.getInputStream();
            byte[] first = new byte[SHOWN_BYTES];
            int length = in.read(first);
            if (length < 0) {
                return new Finding.Closing();
            }
            String text = new String(first, 0, length, StandardCharsets.ISO_8859_1);
            return new Finding.Speaking(text.lines().findFirst().orElse("").replaceAll("[^\\x20-\\x7E]", "."));
        } catch (SocketTimeoutException silent) {
            return new Finding.Silent();
        }
    }
}
