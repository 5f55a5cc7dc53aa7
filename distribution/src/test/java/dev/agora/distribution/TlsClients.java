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
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.awaitility.Awaitility;

/** Clients that connect to JMAP and IMAP of each node over and over, and note which certificate they are shown, and since when. Safe for all threads. */
public final class TlsClients implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final int READ_MILLIS = 30_000;
    private static final int PAUSE_MILLIS = 20;

    private final SSLContext tls = AnyCertificate.context();
    private final String host;
    private final Map<Integer, Sight> last = new ConcurrentHashMap<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final ScheduledExecutorService threads;
    private final int listeners;

    /** What a listener shows, and when it was seen first. */
    private record Sight(String fingerprint, long sinceNanos) {}

    /** Begins to connect; clients ask for {@code host}. */
    public TlsClients(List<NodeProcess> nodes, String host) {
        this.host = host;
        List<Integer> ports = nodes.stream()
                .map(node -> node.status().orElseThrow().path("ports"))
                .flatMap(open ->
                        Stream.of(open.path("jmap").asInt(), open.path("imaps").asInt()))
                .toList();
        listeners = ports.size();
        threads = Executors.newScheduledThreadPool(listeners);
        for (int port : ports) {
            var _ = threads.scheduleWithFixedDelay(() -> look(port), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void look(int port) {
        try {
            String shown = shown(port);
            last.compute(
                    port,
                    (_, before) -> before != null && before.fingerprint.equals(shown)
                            ? before
                            : new Sight(shown, System.nanoTime()));
        } catch (IOException | GeneralSecurityException failed) {
            if (!threads.isShutdown()) {
                failures.add("port " + port + ": " + failed);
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
    public String awaitSame(String before, Callable<?> meanwhile) {
        return Awaitility.await("all nodes show the same new certificate")
                .atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> {
                            meanwhile.call();
                            return fingerprints();
                        },
                        shown -> shown.size() == listeners
                                && shown.stream().distinct().count() == 1
                                && !shown.getFirst().equals(before))
                .getFirst();
    }

    private List<String> fingerprints() {
        return last.values().stream().map(Sight::fingerprint).toList();
    }

    /** The time from the first listener that showed a certificate to the last one. */
    Duration spread(String fingerprint) {
        LongSummaryStatistics times = firstSights(fingerprint);
        return Duration.ofNanos(times.getMax() - times.getMin());
    }

    /** When the last listener was first seen to show a certificate, by {@link System#nanoTime()}. */
    public long shownByAllNanos(String fingerprint) {
        return firstSights(fingerprint).getMax();
    }

    private LongSummaryStatistics firstSights(String fingerprint) {
        return last.values().stream()
                .filter(sight -> sight.fingerprint.equals(fingerprint))
                .mapToLong(Sight::sinceNanos)
                .summaryStatistics();
    }

    /** Connections that came to nothing. */
    public Collection<String> failures() {
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
