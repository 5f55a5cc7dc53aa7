package dev.agora.core.wire.net;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.runtime.Caches;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ReferenceCountedOpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/** TLS contexts of several certificates, replaced without a restart. Safe for all threads. */
public final class PemTlsContext implements TlsContextSource {
    private static final ApplicationProtocolConfig ACME = new ApplicationProtocolConfig(
            Protocol.ALPN, SelectorFailureBehavior.NO_ADVERTISE, SelectedListenerFailureBehavior.ACCEPT, "acme-tls/1");

    /** Only suites with forward secrecy and authenticated encryption (RFC 9325 §4.1, §4.2). */
    private static final List<String> SUITES = List.of(
            "TLS_AES_128_GCM_SHA256",
            "TLS_AES_256_GCM_SHA384",
            "TLS_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384");

    /** Each connection holds this buffer for life, 2 KiB by default. Handshake messages that do not fit go out with the next write. */
    private static final int HANDSHAKE_BUFFER_BYTES = 512;

    private final Function<String, Optional<KeyedChain>> proofs;

    /** Published to the event loops. */
    private volatile List<Served> served = List.of();

    /** A certificate chain and its TLS context. */
    private record Served(KeyedChain chain, boolean hasAuthority, SslContext context) {}

    /** Making one takes some 50 ms, and anybody may ask for it. It goes when its proof is not kept any more. */
    private final Cache<KeyedChain, SslContext> proving =
            Caches.builder().weakKeys().build();

    /**
     * Without a certificate until {@link #load}.
     *
     * @param proofs finds the certificate that proves to an ACME server that a host is ours; may block
     */
    public PemTlsContext(Function<String, Optional<KeyedChain>> proofs) {
        this.proofs = proofs;
    }

    /**
     * Takes certificates for the connections from now on. Clients that name no host, or one that none is for, get the first.
     *
     * @throws IllegalArgumentException when one cannot be used; those before stay
     */
    public void load(List<KeyedChain> chains) {
        List<Served> before = served;
        List<Served> next = new ArrayList<>();
        for (KeyedChain chain : chains) {
            next.add(before.stream()
                    .filter(old -> old.chain.equals(chain))
                    .findFirst()
                    .orElseGet(() -> new Served(
                            chain, chain.hasAuthority(), context(chain, ApplicationProtocolConfig.DISABLED))));
        }
        served = List.copyOf(next);
    }

    /** Tries a certificate before anybody depends on it. @throws IllegalArgumentException when TLS cannot use it */
    public static void requireUsable(KeyedChain chain) {
        var _ = context(chain, ApplicationProtocolConfig.DISABLED);
    }

    private static SslContext context(KeyedChain chain, ApplicationProtocolConfig protocols) {
        try {
            SslContext context = SslContextBuilder.forServer(chain.key(), chain.certificates())
                    // Clients are not asked for certificates. By default each context loads the system's authorities.
                    .trustManager(chain.own())
                    .protocols("TLSv1.3", "TLSv1.2")
                    .ciphers(SUITES)
                    .applicationProtocolConfig(protocols)
                    .build();
            if (context instanceof ReferenceCountedOpenSslContext boring) {
                boring.setBioNonApplicationBufferSize(HANDSHAKE_BUFFER_BYTES);
            }
            return context;
        } catch (SSLException | IllegalArgumentException broken) {
            throw new IllegalArgumentException(
                    "the certificate chain and key cannot be used for TLS: " + broken.getMessage()
                            + "; bring a certificate with a key of RSA, P-256 or P-384",
                    broken);
        }
    }

    @Override
    public Optional<SslContext> current() {
        List<Served> present = served;
        return present.isEmpty() ? Optional.empty() : Optional.of(present.getFirst().context);
    }

    /** Of several for the host, one of an authority comes before a self-signed one, then one that names it before one with a wildcard, and then the one that was issued last. */
    @Override
    public Optional<SslContext> forHost(String host) {
        return served.stream()
                .filter(one -> one.chain.isFor(host))
                .max(Comparator.comparing(Served::hasAuthority)
                        .thenComparing(one -> one.chain.names().contains(host))
                        .thenComparing(one -> one.chain.begins()))
                .map(Served::context)
                .or(this::current);
    }

    @Override
    public CompletionStage<Optional<SslContext>> proofOf(String host) {
        return CompletableFuture.supplyAsync(
                () -> proofs.apply(host).map(proof -> proving.get(proof, _ -> context(proof, ACME))),
                task -> Thread.ofVirtual().name("acme-proof").start(task));
    }
}
