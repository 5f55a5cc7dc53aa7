package dev.agora.core.push;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agora.core.crypto.TrustAnchors;
import dev.agora.core.crypto.WebPushCipher;
import dev.agora.core.crypto.WebPushKey;
import dev.agora.core.model.LinearText;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.Places;
import dev.agora.core.runtime.Sources;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.security.AddressRanges;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.CloseableHttpResponse;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/** Posts one message to a push service (RFC 8030), encrypted when the client gave keys, and signed by the cluster (RFC 8292). Safe for all threads; blocks. */
public final class PushClient implements AutoCloseable {
    private static final Timeout CONNECT_LIMIT = Timeout.ofSeconds(10);
    /** For a whole post: a user chooses who answers, and all users share the connections. */
    static final Duration POST_LIMIT = Duration.ofSeconds(30);

    private static final Duration SIGNED_FOR = Duration.ofHours(12);
    private static final int MOST_CONNECTIONS = 256;
    static final int MOST_FOR_ONE = 32;

    /** Posts to one host that run or wait for a connection. Each holds two threads, and a silent service would gather one for each subscription. */
    static final int MOST_UNDER_WAY = 1024;

    private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

    private final CloseableHttpClient client;
    private final Places underWay = new Places(MOST_UNDER_WAY);
    private final WebPushKey key;
    private final Sources sources;

    /** Published to the threads that post. */
    private volatile boolean isClosed;

    /**
     * The hosts that the client may connect to, and the certificates that it trusts.
     *
     * @param allowed private addresses that may be posted to
     * @param members gives the addresses of the cluster, to which nothing is posted
     * @param trust file with certificates of authorities that are trusted beside the JDK's, PEM
     */
    public record Reach(AddressRanges allowed, Supplier<Set<String>> members, Optional<Path> trust) {}

    /** A client that presents itself with the cluster's key. @throws IOException when the file of authorities cannot be read; the message names it */
    public PushClient(Reach reach, WebPushKey key, Sources sources) throws IOException {
        this.key = key;
        this.sources = sources;
        PoolingHttpClientConnectionManagerBuilder connections = PoolingHttpClientConnectionManagerBuilder.create()
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder()
                        .http1Config(AnswerParser.BOUNDS)
                        .responseParserFactory(_ -> new AnswerParser())
                        .build())
                .setDnsResolver(new PushTargets(reach.allowed, reach.members))
                .setMaxConnTotal(MOST_CONNECTIONS)
                .setMaxConnPerRoute(MOST_FOR_ONE)
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(CONNECT_LIMIT)
                        .build());
        if (reach.trust.isPresent()) {
            connections.setTlsSocketStrategy(new DefaultClientTlsStrategy(trusting(reach.trust.get())));
        }
        this.client = HttpClients.custom()
                .setConnectionManager(connections.build())
                // Else the pool would remember each host for ever.
                .evictIdleConnections(TimeValue.ofSeconds(30))
                .disableRedirectHandling()
                .disableAutomaticRetries()
                .disableCookieManagement()
                // No body is read. The library would refuse an unknown encoding, and keep that connection for ever.
                .disableContentCompression()
                .build();
    }

    private static SSLContext trusting(Path file) throws IOException {
        try {
            return TrustAnchors.client(trustWith(file));
        } catch (IOException | GeneralSecurityException unreadable) {
            throw new IOException("push.trust = " + file + " cannot be used: " + unreadable, unreadable);
        }
    }

    /** Trusts the authorities of the JDK and those in a PEM file. */
    static X509TrustManager trustWith(Path file) throws IOException, GeneralSecurityException {
        List<Certificate> all = new ArrayList<>(TrustAnchors.ofJdk());
        all.addAll(TrustAnchors.read(file));
        return TrustAnchors.manager(all);
    }

    /** Posts JSON for the account with this address; returns the status of the answer. @throws IOException when there was none */
    int post(String address, Subscription subscription, String message) throws IOException {
        Semaphore ofHost =
                underWay.of(String.valueOf(URI.create(subscription.url()).getRawAuthority()));
        if (!ofHost.tryAcquire()) {
            throw new BusyException();
        }
        try {
            HttpPost post = request(address, subscription, message);
            return Deadline.within(POST_LIMIT, () -> status(post), post::cancel);
        } catch (IllegalStateException refused) {
            throw isClosed ? new UnavailableException("this node stops") : refused;
        } finally {
            ofHost.release();
        }
    }

    HttpPost request(String address, Subscription subscription, String message) {
        HttpPost post = new HttpPost(subscription.url());
        byte[] clear = message.getBytes(StandardCharsets.UTF_8);
        byte[] body = clear;
        if (subscription.keys().isPresent()) {
            Subscription.Keys keys = subscription.keys().get();
            body = WebPushCipher.encrypt(
                    clear,
                    Base64.getUrlDecoder().decode(keys.p256dh()),
                    Base64.getUrlDecoder().decode(keys.auth()),
                    sources.random().bytes(WebPushCipher.SECRET_BYTES));
            post.setHeader(HttpHeaders.CONTENT_ENCODING, "aes128gcm");
        }
        post.setEntity(new ByteArrayEntity(body, ContentType.APPLICATION_JSON)); // RFC 8620 §7.2, encrypted too.
        post.setHeader("TTL", "86400");
        post.setHeader("Urgency", "normal");
        post.setHeader(
                HttpHeaders.AUTHORIZATION, "vapid t=" + token(subscription.url(), address) + ", k=" + key.publicKey());
        return post;
    }

    private int status(HttpPost post) throws IOException {
        CloseableHttpResponse answer = CloseableHttpResponse.adapt(client.executeOpen(null, post, null));
        // A graceful close would read the body, which may never end. Without a body the connection is kept.
        answer.close(CloseMode.IMMEDIATE);
        return answer.getCode();
    }

    /** Says to one push service who posts (RFC 8292 §2). */
    private String token(String url, String address) {
        ObjectNode claims = JsonNodeFactory.instance
                .objectNode()
                .put("aud", origin(URI.create(url)))
                .put("exp", sources.clock().instant().plus(SIGNED_FOR).getEpochSecond());
        int at = address.lastIndexOf('@');
        if (at >= 0) {
            // Apple's service insists on a contact. Each mail domain has this one (RFC 5321 §4.5.1).
            claims.put("sub", "mailto:postmaster" + address.substring(at));
        }
        String signed = base64("{\"typ\":\"JWT\",\"alg\":\"ES256\"}") + "." + base64(claims.toString());
        return signed + "." + BASE64.encodeToString(key.sign(signed.getBytes(StandardCharsets.US_ASCII)));
    }

    /** RFC 6454 §6.1: in small letters, and without the default port. */
    private static String origin(URI place) {
        return LinearText.lower(place.getScheme() + "://" + place.getRawAuthority())
                .replaceFirst(":443$", "");
    }

    private static String base64(String text) {
        return BASE64.encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        isClosed = true;
        client.close(CloseMode.IMMEDIATE);
    }

    /** This node has too many posts under way, which says nothing of the way to the service. */
    static final class BusyException extends IOException {
        private static final long serialVersionUID = 1;

        BusyException() {
            super(MOST_UNDER_WAY + " posts wait for that service already");
        }
    }
}
