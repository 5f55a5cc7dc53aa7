package dev.agora.distribution;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves a node's web interface below {@value #PATH}, as a proxy does: it cuts that path off and passes all else on. Each connection has its threads. */
final class PathProxy implements AutoCloseable {
    static final String PATH = "/agora";

    /** Browsers wait for an answer before their next request, so each begins a read. */
    private static final Pattern REQUEST = Pattern.compile("(?:GET|POST|DELETE) (" + PATH + "(?=/))?(\\S*)");

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<String> strays = new CopyOnWriteArrayList<>();

    PathProxy(int target) throws IOException {
        Thread.ofVirtual().start(() -> accept(target));
    }

    int port() {
        return listener.getLocalPort();
    }

    /** The paths outside of {@value #PATH} that were asked for. */
    List<String> strays() {
        return List.copyOf(strays);
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket browser = listener.accept();
                Socket node = new Socket(InetAddress.getLoopbackAddress(), target);
                Thread.ofVirtual().start(() -> pass(browser, node));
                Thread.ofVirtual().start(() -> pass(node, browser));
            }
        } catch (IOException closed) {
            // The test has ended; a browser that is still there fails by itself.
        }
    }

    private void pass(Socket from, Socket to) {
        byte[] buffer = new byte[64 * 1024];
        try (from;
                to) {
            for (int count = from.getInputStream().read(buffer);
                    count > 0;
                    count = from.getInputStream().read(buffer)) {
                String piece = new String(buffer, 0, count, StandardCharsets.ISO_8859_1);
                to.getOutputStream().write(withoutPath(piece).getBytes(StandardCharsets.ISO_8859_1));
            }
        } catch (IOException closed) {
            // One end has hung up, and so the other one is closed too.
        }
    }

    private String withoutPath(String piece) {
        Matcher request = REQUEST.matcher(piece);
        if (!request.lookingAt()) {
            return piece;
        }
        if (request.group(1) == null) {
            strays.add(request.group(2));
            return piece;
        }
        return piece.substring(0, request.start(1)) + piece.substring(request.end(1));
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
