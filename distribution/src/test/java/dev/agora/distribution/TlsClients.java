package dev.agora.distribution;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;

/** Clients that connect to the JMAP port of each node over and over, and note which certificate they are shown, and since when. Safe for all threads. */
final class TlsClients implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int READ_MILLIS = 30_000;
    private static final int PAUSE_MILLIS = 20;

    private final SSLContext tls = AnyCertificate.context();
    private final String host;
    private final Map<Integer, Sight> last = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService threads;
    private final int nodes;

    /** What a node shows, and when it was seen first. */
    private record Sight(String fingerprint, long sinceNanos) {}

    /** Begins to connect; clients ask for {@code host}. */
    TlsClients(List<NodeProcess> nodes, String host) {
        this.host = host;
        this.nodes = nodes.size();
        threads = Executors.newScheduledThreadPool(nodes.size());
        for (NodeProcess node : nodes) {
            var _ = threads.scheduleWithFixedDelay(() -> look(node), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void look(NodeProcess node) {
        try {
            String shown = shown(node.ports().jmap());
            last.compute(
                    node.id(),
                    (_, before) -> before != null && before.fingerprint.equals(shown)
                            ? before
                            : new Sight(shown, System.nanoTime()));
        } catch (IOException | GeneralSecurityException failed) {
            if (!threads.isShutdown()) {
                failures.add("node " + node.id() + ": " + failed);
            }
        }
    }

    private String shown(int port) throws IOException, GeneralSecurityException {
        Socket plain = new Socket(InetAddress.getLoopbackAddress(), port);
        try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, host, port, true)) {
            socket.setSoTimeout(READ_MILLIS);
            socket.startHandshake();
            byte[] certificate = socket.getSession().getPeerCertificates()[0].getEncoded();
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate));
        }
    }

    /** Waits until all nodes show the same certificate, and another one than {@code before}; returns its fingerprint. Calls {@code meanwhile} with each look. */
    String awaitSame(String before, Callable<?> meanwhile) {
        return Awaitility.await("all nodes show the same new certificate")
                .atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> {
                            meanwhile.call();
                            return fingerprints();
                        },
                        shown -> shown.size() == nodes
                                && shown.stream().distinct().count() == 1
                                && !shown.getFirst().equals(before))
                .getFirst();
    }

    private List<String> fingerprints() {
        return last.values().stream().map(Sight::fingerprint).toList();
    }

    /** The time from the first node that showed a certificate to the last one. */
    Duration spread(String fingerprint) {
        List<Long> times = last.values().stream()
                .filter(sight -> sight.fingerprint.equals(fingerprint))
                .map(Sight::sinceNanos)
                .sorted()
                .toList();
        return Duration.ofNanos(times.getLast() - times.getFirst());
    }

    /** Connections that came to nothing. */
    Collection<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
