package dev.agora.core.wire.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.certificate.KeyedChain;
import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which certificate a client is shown, by what it asks for. */
class PemTlsContextTest {
    private static final KeyedChain FIRST = chain(10, "first.example");
    private static final KeyedChain NAMED = chain(10, "mail.example.org");
    private static final KeyedChain WILD = chain(5, "*.example.org");
    private static final KeyedChain PROOF = chain(1, "acme.example.org");

    private final PemTlsContext tls =
            new PemTlsContext(host -> host.equals("acme.example.org") ? Optional.of(PROOF) : Optional.empty());
    private TcpServer server;

    @BeforeEach
    void start() {
        Duration minute = Duration.ofMinutes(1);
        tls.load(List.of(FIRST, NAMED, WILD));
        server = new TcpServer(
                "test",
                List.of(new ListenerConfig("test", new HostPort("127.0.0.1", 0), true, "test.port", true)),
                new NetLimits(10, 4096, Long.MAX_VALUE, minute, minute, 1),
                tls,
                Echo::new,
                "",
                Ticker.system());
        server.start();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** Netty's own list has suites without forward secrecy, and with CBC, for a certificate with an RSA key. */
    @Test
    void offersOnlySuitesWithForwardSecrecyAndAuthenticatedEncryption() {
        assertThat(tls.current().orElseThrow().cipherSuites())
                .contains("TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256", "TLS_AES_128_GCM_SHA256")
                .allMatch(suite -> suite.matches("TLS_(ECDHE_\\w+_WITH_)?(AES_\\d+_GCM|CHACHA20_POLY1305)_SHA\\d+"));
    }

    @Test
    void prefersAnAuthorityToANewerSelfSignedCertificate() {
        TlsMaterial issued = new ClusterAuthority(
                        KeyRing.of(TestKeys.named("the key of an authority of tests")), RandomSource.seeded(1))
                .issue(new NodeId(1), List.of("mail.example.org"));
        TlsMaterial own = SelfSigned.certificate(
                List.of("mail.example.org", "own.example.org"), WallClock.system(), RandomSource.seeded(2));
        PemTlsContext both = new PemTlsContext(_ -> Optional.empty());

        both.load(List.of(
                KeyedChain.of(issued.chainPem(), issued.privateKeyPem()),
                KeyedChain.of(own.chainPem(), own.privateKeyPem())));

        assertThat(both.forHost("mail.example.org")).isEqualTo(both.current());
        assertThat(both.forHost("own.example.org")).isNotEqualTo(both.current());
    }

    @Test
    void showsTheCertificateOfTheHostThatAClientAsksFor() throws Exception {
        assertThat(shown("mail.example.org")).isEqualTo(NAMED.fingerprint());
        assertThat(shown("IMAP.example.org")).isEqualTo(WILD.fingerprint());
        assertThat(shown("a.b.example.org")).isEqualTo(FIRST.fingerprint());
        assertThat(shown("")).isEqualTo(FIRST.fingerprint());
    }

    @Test
    void showsTheOneThatWasIssuedLastOfTwoForTheSameHost() throws Exception {
        KeyedChain newer = chain(1, "mail.example.org", "other.example.org");

        tls.load(List.of(FIRST, newer, NAMED));

        assertThat(shown("mail.example.org")).isEqualTo(newer.fingerprint());
    }

    @Test
    void showsAProofToWhoOffersNothingButTheProtocolOfAcme() throws Exception {
        assertThat(shown("acme.example.org", "acme-tls/1")).isEqualTo(PROOF.fingerprint());
        assertThat(shown("acme.example.org", "imap")).isEqualTo(WILD.fingerprint());
        assertThatThrownBy(() -> shown("mail.example.org", "acme-tls/1"))
                .as("nobody ordered for it")
                .isInstanceOf(IOException.class);
    }

    @Test
    void preparesAProofOnceForAllWhoAsk() {
        assertThat(tls.proofOf("acme.example.org").toCompletableFuture().join())
                .containsSame(tls.proofOf("acme.example.org")
                        .toCompletableFuture()
                        .join()
                        .orElseThrow());
    }

    /** The fingerprint of what comes; afterwards the server's word is read. */
    private String shown(String host, String... protocols) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        Socket plain = new Socket(
                InetAddress.getLoopbackAddress(), server.boundPort("test").orElseThrow());
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, null, 0, true)) {
            socket.setSoTimeout(30_000);
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setServerNames(host.isEmpty() ? List.of() : List.of(new SNIHostName(host)));
            parameters.setApplicationProtocols(protocols);
            socket.setSSLParameters(parameters);
            socket.startHandshake();
            assertThat(socket.getApplicationProtocol())
                    .isEqualTo(List.of(protocols).contains("acme-tls/1") ? "acme-tls/1" : "");
            assertThat(socket.getInputStream().readNBytes(16)).asString().isEqualTo("127.0.0.1 secure");
            byte[] certificate = socket.getSession().getPeerCertificates()[0].getEncoded();
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate));
        }
    }

    private static KeyedChain chain(int daysAgo, String... names) {
        WallClock clock = () -> WallClock.system().instant().minus(Duration.ofDays(daysAgo));
        TlsMaterial made = SelfSigned.certificate(List.of(names), clock, RandomSource.secure());
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }
}
