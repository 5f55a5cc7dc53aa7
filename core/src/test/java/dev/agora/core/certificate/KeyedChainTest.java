package dev.agora.core.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Pem;
import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.crypto.SelfSigned;
import dev.agora.core.crypto.TestKeys;
import dev.agora.core.mail.SingleNodeMail;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.WallClock;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A chain and its key: what fits, what is refused and how, and files that are replaced. */
class KeyedChainTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final WallClock CLOCK = () -> NOW;
    private static final TlsMaterial ONE = make(1, "mail.example.org", "192.0.2.7");
    private static final TlsMaterial OTHER = make(2, "other.example.org");

    @TempDir
    Path folder;

    @Test
    void tellsNamesTimesAndFingerprintButNeverTheKey() {
        KeyedChain chain = KeyedChain.of(ONE.chainPem(), ONE.privateKeyPem());

        assertThat(chain.names()).containsExactly("mail.example.org", "192.0.2.7");
        assertThat(chain.begins()).isBefore(NOW);
        assertThat(chain.ends()).isAfter(NOW);
        assertThat(chain.fingerprint()).matches("[0-9a-f]{64}");
        assertThat(chain.toString()).doesNotContain("PRIVATE");
    }

    @Test
    void findsAFlawOutsideItsTime() {
        KeyedChain chain = KeyedChain.of(ONE.chainPem(), ONE.privateKeyPem());

        assertThat(chain.flaw(chain.begins().minusSeconds(60))).isEmpty();
        assertThat(chain.flaw(chain.begins().minusSeconds(61))).get().asString().contains("not valid before");
        assertThat(chain.flaw(chain.ends())).get().asString().contains("expired at");
    }

    @Test
    void findsAFlawInAKeyThatMayNotSign() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        String key = Pem.encode("PRIVATE KEY", pair.getPrivate().getEncoded());
        Extension agreeing = Extension.create(Extension.keyUsage, false, new KeyUsage(KeyUsage.keyAgreement));

        assertThat(KeyedChain.of(selfSigned(pair), key).flaw(NOW)).isEmpty();
        assertThat(KeyedChain.of(selfSigned(pair, agreeing), key).flaw(NOW))
                .get()
                .asString()
                .contains("digitalSignature");
    }

    @Test
    void warnsOfAKeyThatFailsWithTls12() throws Exception {
        TestChain edwards = TestChain.of("Ed25519", NOW);
        TestChain usual = TestChain.of("EC", NOW);

        KeyedChain chain = KeyedChain.of(edwards.own(), edwards.key());

        assertThat(chain.flaw(NOW)).isEmpty();
        assertThat(chain.warning()).get().asString().contains("mail.example.org", "Ed25519", "TLS 1.2");
        assertThat(KeyedChain.of(usual.own(), usual.key()).warning()).isEmpty();
    }

    @Test
    void refusesAShortRsaKeyAlsoInWatchedFiles(@TempDir Path files) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        KeyPair pair = generator.generateKeyPair();

        Path both = Files.writeString(
                files.resolve("both.pem"),
                selfSigned(pair) + Pem.encode("PRIVATE KEY", pair.getPrivate().getEncoded()));

        assertThatThrownBy(() -> new WatchedFiles(both, both).changed(_ -> {}))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("1024 bits", "at least 2048");
    }

    @Test
    void refusesWhatIsNoPairAndSaysWhy() {
        assertThatThrownBy(() -> KeyedChain.of(ONE.chainPem(), OTHER.privateKeyPem()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("does not belong to the certificate");
        assertThatThrownBy(() -> KeyedChain.of("", ONE.privateKeyPem()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PEM");
        assertThatThrownBy(() -> KeyedChain.of("-----BEGIN CERTIFICATE-----\nAAAA\n", ONE.privateKeyPem()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("PEM");
        assertThatThrownBy(() -> KeyedChain.of(ONE.chainPem(), ONE.chainPem()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("openssl pkey");
        assertThatThrownBy(() ->
                        KeyedChain.of(ONE.chainPem(), "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("private key cannot be read");
    }

    /** The forms of cert-manager and acme.sh; one file for both is HAProxy's and Cyrus's way. */
    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC"})
    void takesAnOlderFormOfKeyFromOneFileWithTheChain(String algorithm) throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        String chainPem = selfSigned(pair);
        PrivateKeyInfo key = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded());
        ASN1Object bare = algorithm.equals("RSA")
                ? key.parsePrivateKey().toASN1Primitive()
                : new ECPrivateKey(
                        384,
                        ECPrivateKey.getInstance(key.parsePrivateKey()).getKey(),
                        key.getPrivateKeyAlgorithm().getParameters());
        String both = chainPem + Pem.encode(algorithm + " PRIVATE KEY", bare.getEncoded());

        KeyedChain chain = KeyedChain.of(both, both);

        assertThat(chain.chainPem()).isEqualTo(chainPem);
        assertThat(chain.keyPem()).startsWith("-----BEGIN PRIVATE KEY-----");
        assertThat(KeyedChain.of(chain.chainPem(), chain.keyPem())).isEqualTo(chain);
    }

    @Test
    void filesAreReadOnceForEachChange() throws IOException {
        write(ONE.chainPem(), ONE.privateKeyPem());
        WatchedFiles files = new WatchedFiles(folder.resolve("chain.pem"), folder.resolve("key.pem"));

        assertThat(files.changed(_ -> {})).hasValue(KeyedChain.of(ONE.chainPem(), ONE.privateKeyPem()));
        assertThat(files.changed(_ -> {})).isEmpty();

        write(OTHER.chainPem(), OTHER.privateKeyPem());
        assertThat(files.changed(_ -> {})).hasValue(KeyedChain.of(OTHER.chainPem(), OTHER.privateKeyPem()));
        assertThat(files.changed(_ -> {})).isEmpty();
    }

    @Test
    void putsAChainInOrderAndDropsWhatIsThereTwice() throws Exception {
        TestChain made = TestChain.of("EC", NOW);

        KeyedChain chain = KeyedChain.of(made.root() + made.own() + made.own() + made.middle(), made.key());

        assertThat(chain.chainPem()).isEqualTo(made.own() + made.middle() + made.root());
    }

    /** Files that were joined by {@code cat}: with byte order marks, without a last line end, or pasted with blanks. */
    @ParameterizedTest
    @ValueSource(strings = {"\r\n\uFEFF", "", " \n", "\n  "})
    void readsEachBlockWhateverStandsBetweenThem(String between) throws Exception {
        TestChain made = TestChain.of("EC", NOW);
        String all = String.join(between, made.own().strip(), made.middle().strip(), made.key());

        assertThat(KeyedChain.of(all, made.key()).chainPem()).isEqualTo(made.own() + made.middle());
        assertThat(KeyedChain.of(all, all).keyPem()).isEqualTo(made.key());
    }

    @Test
    void namesTheIssuerThatAChainLacks() throws Exception {
        TestChain made = TestChain.of("EC", NOW);

        assertThatThrownBy(() -> KeyedChain.of(made.own() + made.root(), made.key()))
                .hasMessageContainingAll("CN=root does not belong", "issued by CN=middle");
    }

    @Test
    void aRenewalHalfWrittenIsTriedAgain() throws IOException {
        write(ONE.chainPem(), ONE.privateKeyPem());
        WatchedFiles files = new WatchedFiles(folder.resolve("chain.pem"), folder.resolve("key.pem"));
        assertThat(files.changed(_ -> {})).isPresent();

        write(OTHER.chainPem(), ONE.privateKeyPem());
        assertThatThrownBy(() -> files.changed(_ -> {})).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> files.changed(_ -> {})).isInstanceOf(IllegalArgumentException.class);
        write(OTHER.chainPem(), OTHER.privateKeyPem());

        assertThat(files.changed(_ -> {})).isPresent();
    }

    @Test
    void sharesNoFileWhoseKeyMayNotSign() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("EC").generateKeyPair();
        Extension agreeing = Extension.create(Extension.keyUsage, false, new KeyUsage(KeyUsage.keyAgreement));
        KeyedChain file = KeyedChain.of(
                selfSigned(pair, agreeing),
                Pem.encode("PRIVATE KEY", pair.getPrivate().getEncoded()));
        SecretSealer sealer =
                new SecretSealer(KeyRing.of(TestKeys.named("secret".repeat(8))), RandomSource.secure()::bytes);

        try (SingleNodeMail node = new SingleNodeMail(folder)) {
            assertThat(new StoredCertificates(node.store, node.writer, sealer, CLOCK).offer(file))
                    .isFalse();
        }
    }

    private void write(String chain, String key) throws IOException {
        Path chainFile = Files.writeString(folder.resolve("chain.pem"), chain);
        Path keyFile = Files.writeString(folder.resolve("key.pem"), key);
        FileTime time = FileTime.from(NOW); // Some tools give each file the same time.
        Files.setLastModifiedTime(chainFile, time);
        Files.setLastModifiedTime(keyFile, time);
    }

    @Test
    void isForTheLastOfHundredsOfNames() {
        TlsMaterial made = make(
                1,
                IntStream.range(0, 250)
                        .mapToObj(number -> number + ".example.org")
                        .toArray(String[]::new));

        assertThat(KeyedChain.of(made.chainPem(), made.privateKeyPem()).isFor("249.example.org"))
                .isTrue();
    }

    private static TlsMaterial make(int seed, String... names) {
        return SelfSigned.certificate(List.of(names), CLOCK, RandomSource.seeded(seed));
    }

    private static String selfSigned(KeyPair pair, Extension... extensions) throws Exception {
        X500Name name = new X500Name("CN=mail.example.org");
        var builder = new JcaX509v3CertificateBuilder(
                name, BigInteger.ONE, Date.from(NOW), Date.from(NOW.plusSeconds(1)), name, pair.getPublic());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        X509CertificateHolder certificate = builder.build(new JcaContentSignerBuilder(
                        pair.getPublic().getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA")
                .build(pair.getPrivate()));
        return Pem.encode("CERTIFICATE", certificate.getEncoded());
    }
}
