package dev.agora.core.crypto;

import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;

/** Makes certificates that nobody vouches for: for client listeners until the operator brings one, and for ACME's challenges. Stateless. */
public final class SelfSigned {
    private static final Duration VALIDITY = Duration.ofDays(397);
    private static final Duration BACK_DATED = Duration.ofDays(1);
    private static final int SERIAL_BYTES = 16;

    private SelfSigned() {}

    /**
     * Makes a certificate with a fresh key pair, valid for 397 days. The caller keeps it, for clients remember it.
     *
     * @param names host names and addresses, at least one
     * @throws IllegalArgumentException when there is no name, or one is neither an address nor a host name
     */
    public static TlsMaterial certificate(List<String> names, WallClock clock, RandomSource random) {
        if (names.isEmpty()) {
            throw new IllegalArgumentException("a self-signed certificate needs at least one name");
        }
        EcKey key = EcKey.of(random.bytes(EcKey.SEED_BYTES));
        String certificate = Certificates.leafPem(frame(clock, random), key, key, CertificateNames.of(names));
        return new TlsMaterial(certificate, certificate, key.privateKeyPem());
    }

    /** Makes the answer to a TLS-ALPN-01 challenge. That of acme4j needs an RSA key, which a busy machine may not make before the ACME server gives up. */
    public static TlsMaterial challenge(String host, byte[] digest, WallClock clock, RandomSource random) {
        EcKey key = EcKey.of(random.bytes(EcKey.SEED_BYTES));
        String certificate =
                Certificates.challengePem(frame(clock, random), key, CertificateNames.of(List.of(host)), digest);
        return new TlsMaterial(certificate, certificate, key.privateKeyPem());
    }

    private static Certificates.Frame frame(WallClock clock, RandomSource random) {
        X500Name subject = new X500Name("CN=Agora self-signed");
        Instant begins = clock.instant().minus(BACK_DATED);
        return new Certificates.Frame(
                subject,
                subject,
                new BigInteger(1, random.bytes(SERIAL_BYTES)).setBit(0),
                begins,
                begins.plus(VALIDITY));
    }
}
