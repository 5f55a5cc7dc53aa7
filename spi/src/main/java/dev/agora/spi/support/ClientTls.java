package dev.agora.spi.support;

import static dev.agora.spi.CoordinatorException.config;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorSettings;
import dev.agora.spi.PropertySpec;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A client's TLS configuration, made from three PEM properties: trusted certificates, own certificate and private key.
 * Immutable.
 *
 * @param trust checks the server; empty for the authorities of the Java runtime
 * @param keys show this node's certificate; empty for none
 * @since 1.2
 */
public record ClientTls(Optional<TrustManagerFactory> trust, Optional<KeyManagerFactory> keys) {
    /** Property with the authorities that are trusted. */
    public static final String AUTHORITIES = "tlsCa";

    /** Property with this node's certificate. */
    public static final String CERTIFICATE = "tlsCertificate";

    /** Property with the key of {@link #CERTIFICATE}. */
    public static final String KEY = "tlsKey";

    /** The three properties, for the table of a coordinator. */
    public static final List<PropertySpec> PROPERTIES = List.of(
            PropertySpec.pem(
                    AUTHORITIES,
                    "Certificates of the authorities that may sign the server's, PEM; when empty those of the Java runtime"),
            PropertySpec.pem(CERTIFICATE, "This node's certificate for mutual TLS, leaf first, PEM; needs " + KEY),
            PropertySpec.pem(KEY, "Private key of " + CERTIFICATE + ", PKCS #8 PEM without a password")
                    .asSecret());

    private static final String BEGIN = "-----BEGIN PRIVATE KEY-----";
    private static final String END = "-----END PRIVATE KEY-----";
    private static final int SHOWN_CHARS = 100;

    /**
     * Whether the properties contradict each other, or are given where nothing asks for TLS.
     *
     * @param isUsed whether connections are made with TLS
     * @param remedy what turns it on, such as {@code set useTls to true}
     * @return one line for each problem
     */
    public static List<String> problems(CoordinatorSettings settings, boolean isUsed, String remedy) {
        List<String> given = Stream.of(AUTHORITIES, CERTIFICATE, KEY)
                .filter(key -> settings.given(key).isPresent())
                .toList();
        if (!isUsed && !given.isEmpty()) {
            return List.of(
                    String.join(", ", given) + " is given, but TLS is not used; " + remedy + ", or leave it out");
        }
        return given.contains(CERTIFICATE) == given.contains(KEY)
                ? List.of()
                : List.of(CERTIFICATE + " and " + KEY + " go together; set both or none");
    }

    /** Reads the three properties. @throws CoordinatorException of kind CONFIG when one is no PEM or they do not fit each other */
    public static ClientTls of(CoordinatorSettings settings) {
        try {
            Optional<String> authorities = settings.given(AUTHORITIES);
            Optional<String> certificate = settings.given(CERTIFICATE);
            return new ClientTls(
                    authorities.isEmpty() ? Optional.empty() : Optional.of(trusting(authorities.get())),
                    certificate.isEmpty()
                            ? Optional.empty()
                            : Optional.of(showing(
                                    certificate.get(), settings.text(KEY).orElse(""))));
        } catch (GeneralSecurityException | IOException unusable) {
            throw refused("the tls properties cannot be used: " + unusable.getMessage());
        }
    }

    /**
     * Both in the form that most clients take. <b>It does not check the server's name.</b> Have the client do that, or call
     * {@code setEndpointIdentificationAlgorithm("HTTPS")} on its {@code SSLParameters}; else any certificate of a trusted authority passes.
     */
    public SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    keys.map(KeyManagerFactory::getKeyManagers).orElse(null),
                    trust.map(TrustManagerFactory::getTrustManagers).orElse(null),
                    null);
            return context;
        } catch (GeneralSecurityException noTls) {
            throw new IllegalStateException("this Java runtime lacks TLS", noTls);
        }
    }

    /**
     * The text of a property, unless it is not PEM. A path is refused: the settings are those of the whole cluster, and each node would read a
     * file of its own, or one that whoever changes the settings over the network may not see.
     *
     * @throws CoordinatorException of kind CONFIG that says how to give it
     */
    public static String pem(String key, String value, boolean isSecret) {
        if (value.contains("-----BEGIN")) {
            return value;
        }
        String line = value.strip();
        String shown = line.length() <= SHOWN_CHARS ? line : line.substring(0, SHOWN_CHARS) + "…";
        throw config(
                "NOT_PEM",
                key + " " + (isSecret ? "***" : "'" + shown + "'")
                        + " is no PEM text (-----BEGIN …), and no file is read by its name here; give the text itself, or"
                        + " file:NAME in the node's own configuration file or on its command line, which puts the file's"
                        + " text in its place");
    }

    private static TrustManagerFactory trusting(String pem) throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        int index = 0;
        for (Certificate authority : certificates(AUTHORITIES, pem)) {
            store.setCertificateEntry("ca-" + index++, authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory;
    }

    private static KeyManagerFactory showing(String certificate, String secret)
            throws GeneralSecurityException, IOException {
        Certificate[] chain = certificates(CERTIFICATE, certificate).toArray(Certificate[]::new);
        PublicKey named = chain[0].getPublicKey();
        PrivateKey key = privateKey(pem(KEY, secret, true), named.getAlgorithm());
        if (!belongs(key, named)) {
            throw refused(KEY + " *** is the key of another certificate than " + CERTIFICATE
                    + "; give the two that were made together");
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        store.setKeyEntry("client", key, new char[0], chain);
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, new char[0]);
        return factory;
    }

    private static Collection<? extends Certificate> certificates(String key, String value) {
        byte[] pem = pem(key, value, false).getBytes(StandardCharsets.US_ASCII);
        try {
            Collection<? extends Certificate> found =
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(pem));
            if (!found.isEmpty()) {
                return found;
            }
        } catch (CertificateException unreadable) {
            throw refused(key + " holds a certificate that cannot be read: " + unreadable.getMessage());
        }
        throw refused(key + " holds no certificate; give PEM with -----BEGIN CERTIFICATE-----");
    }

    private static PrivateKey privateKey(String pem, String algorithm) {
        int begin = pem.indexOf(BEGIN);
        int end = pem.indexOf(END);
        if (begin < 0 || end < begin) {
            throw refused(KEY + " *** is not in PKCS #8 without a password; convert it with"
                    + " 'openssl pkcs8 -topk8 -nocrypt -in key.pem'");
        }
        try {
            byte[] der = Base64.getMimeDecoder().decode(pem.substring(begin + BEGIN.length(), end));
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException | IllegalArgumentException mismatch) {
            throw refused(KEY + " *** is no key for " + CERTIFICATE + ", whose key is of type " + algorithm);
        }
    }

    private static boolean belongs(PrivateKey key, PublicKey named) throws GeneralSecurityException {
        String scheme = switch (named.getAlgorithm()) {
            case "EC" -> "SHA256withECDSA";
            case "RSA" -> "SHA256withRSA";
            default -> named.getAlgorithm();
        };
        byte[] text = scheme.getBytes(StandardCharsets.US_ASCII);
        Signature signature = Signature.getInstance(scheme);
        signature.initSign(key);
        signature.update(text);
        byte[] signed = signature.sign();
        signature.initVerify(named);
        signature.update(text);
        return signature.verify(signed);
    }

    private static CoordinatorException refused(String message) {
        return config("BAD_CERTIFICATE", message);
    }

    @Override
    public String toString() {
        return "ClientTls[***]";
    }
}
