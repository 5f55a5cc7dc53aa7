package dev.agora.core.push;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;

/** A push service over HTTPS that keeps what it is sent. Safe for all threads. */
public final class PushReceiver implements AutoCloseable {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final int CREATED = 201;

    private final List<Post> posts = new CopyOnWriteArrayList<>();
    private final Queue<Integer> answers = new ConcurrentLinkedQueue<>();
    private final Queue<HttpHandler> handlers = new ConcurrentLinkedQueue<>();
    private final HttpsServer server;
    private final Path authority;

    /** One post, and the path of the address that it went to. */
    public record Post(String path, Headers headers, byte[] body) {
        /** What it says, when it is not encrypted. */
        public JsonNode json() {
            try {
                return new ObjectMapper().readTree(body);
            } catch (IOException garbage) {
                throw new UncheckedIOException(garbage);
            }
        }
    }

    /** Listens on a free port; its certificate is in {@code folder}. */
    public PushReceiver(Path folder) {
        TlsMaterial tls = SelfSigned.certificate(List.of("localhost"), WallClock.system(), RandomSource.secure());
        try {
            authority = Files.writeString(folder.resolve("push-service.pem"), tls.chainPem());
            server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.setHttpsConfigurator(new HttpsConfigurator(context(tls)));
        } catch (IOException | GeneralSecurityException failed) {
            throw new IllegalStateException(failed);
        }
        server.createContext("/", this::take);
        server.start();
    }

    private static SSLContext context(TlsMaterial tls) throws IOException, GeneralSecurityException {
        Certificate certificate = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(tls.chainPem().getBytes(StandardCharsets.US_ASCII)));
        byte[] key = Base64.getMimeDecoder()
                .decode(tls.privateKeyPem().replaceAll("-----[A-Z ]+-----", "").strip());
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry(
                "own",
                KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(key)),
                new char[0],
                new Certificate[] {certificate});
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    private void take(HttpExchange exchange) throws IOException {
        posts.add(new Post(
                exchange.getRequestURI().getPath(),
                exchange.getRequestHeaders(),
                exchange.getRequestBody().readAllBytes()));
        HttpHandler own = handlers.poll();
        if (own != null) {
            own.handle(exchange);
            return;
        }
        Integer next = answers.poll();
        exchange.sendResponseHeaders(next == null ? CREATED : next, -1);
        exchange.close();
    }

    /** Answers the next post with another status than 201. */
    public void answerWith(int status) {
        answers.add(status);
    }

    /** Leaves the answer to the next post to a handler. */
    void answerBy(HttpHandler handler) {
        handlers.add(handler);
    }

    /** Where it takes posts. */
    public String url() {
        return "https://localhost:" + server.getAddress().getPort() + "/post";
    }

    /** The certificate that vouches for it. */
    public Path authority() {
        return authority;
    }

    /** Waits for the greeting of a new subscription, which has its verification code. */
    public JsonNode await(String subscription) {
        return Awaitility.await("the greeting of subscription " + subscription)
                .atMost(LONG)
                .until(
                        () -> posts.stream()
                                .map(Post::json)
                                .filter(post ->
                                        post.path("pushSubscriptionId").asText().equals(subscription))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Waits for a post, counted from 0. */
    public Post await(int index) {
        Awaitility.await().atMost(LONG).until(() -> posts.size() > index);
        return posts.get(index);
    }

    /** What came so far. */
    public List<Post> posts() {
        return List.copyOf(posts);
    }

    /** How many posts came. */
    public int count() {
        return posts.size();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
