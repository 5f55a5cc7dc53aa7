package dev.agora.coordinator.nats;

import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends TLS in front of a server on this machine, as a load balancer does. Has a thread for each direction of a connection. */
final class TlsProxy implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TlsProxy.class);

    private final ServerSocket listener;

    TlsProxy(TlsMaterial shown, int serverPort) throws IOException {
        SSLContext tls = NatsSettingsTest.of(
                        Map.of("useTls", "true", "tlsCertificate", shown.chainPem(), "tlsKey", shown.privateKeyPem()))
                .tls()
                .orElseThrow();
        listener = tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> accept(serverPort));
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept(int serverPort) {
        try {
            while (true) {
                Socket client = listener.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
                Thread.ofVirtual().start(() -> pass(client, server));
                Thread.ofVirtual().start(() -> pass(server, client));
            }
        } catch (IOException closed) {
            LOG.debug("the proxy ends: {}", closed.toString());
        }
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            LOG.debug("a connection ends: {}", ended.toString());
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
