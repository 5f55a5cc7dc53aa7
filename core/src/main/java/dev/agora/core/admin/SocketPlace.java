package dev.agora.core.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Locates a node's admin socket. It is {@code agora.sock} in the data directory; if that path is too long for a socket,
 * it is in a private temporary directory that {@code agora.sock.path} names.
 */
final class SocketPlace {
    private static final String SOCKET = "agora.sock";

    private SocketPlace() {}

    static Path direct(Path dataPath) {
        return dataPath.resolve(SOCKET);
    }

    static Path pointer(Path dataPath) {
        return dataPath.resolve(SOCKET + ".path");
    }

    /** The socket to connect to, whether or not somebody listens. */
    static Path find(Path dataPath) throws IOException {
        Path pointer = pointer(dataPath);
        return Files.exists(pointer) ? Path.of(Files.readString(pointer).strip()) : direct(dataPath);
    }
}
