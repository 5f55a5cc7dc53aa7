package dev.agora.core.certificate;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Pem;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A server's certificate, the two above it, and the server's key, each in PEM. */
public record TestChain(String own, String middle, String root, String key) {
    /** One that is valid for a day around {@code now}, whose server has a key of that algorithm. */
    public static TestChain of(String algorithm, Instant now)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        KeyPair server = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        KeyPair authority = KeyPairGenerator.getInstance("EC").generateKeyPair();
        return new TestChain(
                issue("mail.example.org", server, "middle", authority, now),
                issue("middle", authority, "root", authority, now),
                issue("root", authority, "root", authority, now),
                Pem.encode("PRIVATE KEY", server.getPrivate().getEncoded()));
    }

    /** A certificate for a host that an authority has signed. */
    public static KeyedChain trusted(String host) {
        TlsMaterial made = new ClusterAuthority(
                        KeyRing.of(TestKeys.named("the key of an authority of tests")), RandomSource.seeded(1))
                .issue(new NodeId(1), List.of(host));
        return KeyedChain.of(made.chainPem(), made.privateKeyPem());
    }

    private static String issue(String subject, KeyPair key, String issuer, KeyPair signer, Instant now)
            throws IOException, OperatorCreationException {
        Duration day = Duration.ofDays(1);
        var builder = new JcaX509v3CertificateBuilder(
                new X500Name("CN=" + issuer),
                BigInteger.ONE,
                Date.from(now.minus(day)),
                Date.from(now.plus(day)),
                new X500Name("CN=" + subject),
                key.getPublic());
        var signature = new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate());
        return Pem.encode("CERTIFICATE", builder.build(signature).getEncoded());
    }
}
