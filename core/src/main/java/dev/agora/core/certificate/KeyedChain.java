package dev.agora.core.certificate;

import dev.agora.core.crypto.Pem;
import dev.agora.core.model.Sha256;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.EdECKey;
import java.security.interfaces.RSAKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A certificate chain and its private key, which were found to belong together. Never printed. Source: RFC 7468, RFC 5280 §4.2.1.6.
 *
 * @param chainPem certificates in PEM, the server's own first
 * @param keyPem PKCS #8 in PEM, not encrypted
 * @param names host names in small letters, and addresses, that the certificate is for, at most {@value #MOST_NAMES}
 * @param fingerprint SHA-256 of the server's certificate, in hexadecimal
 * @param begins when it becomes valid
 * @param ends when it expires
 */
public record KeyedChain(
        String chainPem, String keyPem, List<String> names, String fingerprint, Instant begins, Instant ends) {
    private static final int MOST_NAMES = 1000;
    private static final Duration SOON = Duration.ofDays(14);
    private static final int LATE_SHARE = 6;

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);
    private static final int LEAST_RSA_BITS = 2048;
    private static final byte[] PROBE = "agora key check".getBytes(StandardCharsets.US_ASCII);

    /** Copies the list. */
    public KeyedChain {
        names = List.copyOf(names);
    }

    /** Reads and checks two texts in PEM, which may be one file that has both. The chain may be in any order. @throws IllegalArgumentException with what is wrong and the remedy */
    public static KeyedChain of(String chainText, String keyText) {
        List<X509Certificate> chain = inOrder(certificates(Pem.withoutKeys(chainText)));
        X509Certificate own = chain.getFirst();
        requireStrong(own);
        byte[] key = Pem.privateKey(keyText);
        requirePair(own, key(key, own.getPublicKey().getAlgorithm()));
        try {
            String fingerprint = HexFormat.of().formatHex(Sha256.of(own.getEncoded()));
            StringBuilder chainPem = new StringBuilder();
            for (X509Certificate certificate : chain) {
                chainPem.append(Pem.encode("CERTIFICATE", certificate.getEncoded()));
            }
            return new KeyedChain(
                    chainPem.toString(),
                    Pem.encode("PRIVATE KEY", key),
                    names(own),
                    fingerprint,
                    own.getNotBefore().toInstant(),
                    own.getNotAfter().toInstant());
        } catch (GeneralSecurityException broken) {
            throw new IllegalArgumentException("the certificate cannot be read: " + broken.getMessage(), broken);
        }
    }

    /** Whether it is for a host, given in small letters: by its name, or by a wildcard for one label (RFC 9525 §6.3). */
    public boolean isFor(String host) {
        int dot = host.indexOf('.');
        return names.contains(host) || (dot > 0 && names.contains("*" + host.substring(dot)));
    }

    /** Whether it is for each name that another certificate is for. */
    public boolean covers(KeyedChain other) {
        return other.names.stream().allMatch(this::isFor);
    }

    /** Whether it is another chain with more issuers at its end. */
    boolean lengthens(KeyedChain other) {
        return chainPem.length() > other.chainPem.length() && chainPem.startsWith(other.chainPem);
    }

    /** Whether it is the server's own certificate alone. */
    boolean lacksIssuers() {
        return certificates().size() == 1;
    }

    /** Whether it is valid at that time. */
    public boolean isValid(Instant now) {
        return !now.isBefore(begins) && now.isBefore(ends);
    }

    /** Why clients would refuse it now, with the remedy; empty when no reason is known. */
    public Optional<String> flaw(Instant now) {
        if (!now.isBefore(ends)) {
            return Optional.of("the certificate expired at " + ends + ": bring one that is valid");
        }
        if (now.plus(CLOCK_SKEW).isBefore(begins)) {
            return Optional.of(
                    "the certificate is not valid before " + begins + ": bring it then, or set this node's clock");
        }
        X509Certificate own = own();
        boolean[] uses = own.getKeyUsage();
        // Most clients overlook this in a certificate of RSA. With other keys, our own side fails each handshake.
        if (uses != null && !uses[0] && !(own.getPublicKey() instanceof RSAKey)) {
            return Optional.of(
                    "the certificate's key usage lacks digitalSignature, which TLS needs: bring one that has it");
        }
        return Optional.empty();
    }

    /** Why some clients cannot use it although it is taken, with the remedy; empty when no reason is known. */
    public Optional<String> warning() {
        return own().getPublicKey() instanceof EdECKey
                ? Optional.of("the certificate for " + String.join(", ", names)
                        + " has an Ed25519 key, so clients of TLS 1.2 cannot connect:"
                        + " for them, bring one with a key of RSA, P-256 or P-384")
                : Optional.empty();
    }

    /** The server's own certificate. */
    public X509Certificate own() {
        return certificates().getFirst();
    }

    /** The server's own certificate, and then the issuer of each. */
    public List<X509Certificate> certificates() {
        return certificates(chainPem);
    }

    /** The server's private key. */
    public PrivateKey key() {
        return key(Pem.privateKey(keyPem), own().getPublicKey().getAlgorithm());
    }

    /** Whether its issuer is another than its subject, so that it is not self-signed. */
    public boolean hasAuthority() {
        X509Certificate own = own();
        return !own.getIssuerX500Principal().equals(own.getSubjectX500Principal());
    }

    /** Whether it should have been renewed by now: two weeks are left, or a sixth of a short life. */
    public boolean endsSoon(Instant now) {
        Duration late = Duration.between(begins, ends).dividedBy(LATE_SHARE);
        return !now.isBefore(ends.minus(late.compareTo(SOON) < 0 ? late : SOON));
    }

    /** At least one, and none twice. */
    private static List<X509Certificate> certificates(String chainPem) {
        try {
            List<X509Certificate> chain = CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(chainPem.getBytes(StandardCharsets.UTF_8)))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .distinct()
                    .toList();
            if (chain.isEmpty()) {
                throw new IllegalArgumentException("there is no certificate in it: give a PEM chain");
            }
            return chain;
        } catch (CertificateException malformed) {
            throw new IllegalArgumentException(
                    "the certificate chain cannot be read (" + malformed.getMessage() + "): give PEM", malformed);
        }
    }

    /** The server's own certificate, then the issuer of each: TLS takes no other order (RFC 5246 §7.4.2). */
    private static List<X509Certificate> inOrder(List<X509Certificate> given) {
        List<X509Certificate> rest = new ArrayList<>(given);
        List<X509Certificate> chain = new ArrayList<>();
        Optional<X509Certificate> next = given.stream()
                .filter(one -> given.stream().noneMatch(other -> isIssuer(one, other)))
                .findFirst()
                .or(() -> Optional.of(given.getFirst()));
        while (next.isPresent()) {
            chain.add(next.get());
            rest.remove(next.get());
            next = rest.stream().filter(one -> isIssuer(one, chain.getLast())).findFirst();
        }
        if (!rest.isEmpty()) {
            throw new IllegalArgumentException(
                    "the certificate of " + rest.getFirst().getSubjectX500Principal()
                            + " does not belong to the chain: that of "
                            + chain.getLast().getSubjectX500Principal()
                            + " was issued by " + chain.getLast().getIssuerX500Principal()
                            + "; give the whole chain as the authority sent it");
        }
        return chain;
    }

    private static boolean isIssuer(X509Certificate issuer, X509Certificate issued) {
        return issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal());
    }

    private static void requireStrong(X509Certificate certificate) {
        if (certificate.getPublicKey() instanceof RSAKey key && key.getModulus().bitLength() < LEAST_RSA_BITS) {
            throw new IllegalArgumentException(
                    "the certificate's RSA key has " + key.getModulus().bitLength()
                            + " bits, which clients refuse: bring one with at least " + LEAST_RSA_BITS);
        }
    }

    private static PrivateKey key(byte[] der, String algorithm) {
        try {
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(der));
        } catch (GeneralSecurityException malformed) {
            throw new IllegalArgumentException(
                    "the private key cannot be read as one of kind " + algorithm + ", as the certificate needs it: "
                            + malformed.getMessage(),
                    malformed);
        }
    }

    private static void requirePair(X509Certificate certificate, PrivateKey key) {
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        boolean isPair;
        try {
            Signature signature = Signature.getInstance(algorithm);
            signature.initSign(key);
            signature.update(PROBE);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(PROBE);
            isPair = signature.verify(signed);
        } catch (GeneralSecurityException other) {
            throw new IllegalArgumentException("the private key cannot be used: " + other.getMessage(), other);
        }
        if (!isPair) {
            throw new IllegalArgumentException("the private key does not belong to the certificate of "
                    + certificate.getSubjectX500Principal() + ": give the key with which that was ordered");
        }
    }

    private static List<String> names(X509Certificate certificate) throws CertificateException {
        List<String> names = new ArrayList<>();
        Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
        if (alternatives != null) {
            for (List<?> alternative : alternatives) {
                if (alternative.get(1) instanceof String name && names.size() < MOST_NAMES) {
                    names.add(name.toLowerCase(Locale.ROOT));
                }
            }
        }
        return names.isEmpty() ? List.of(certificate.getSubjectX500Principal().getName()) : names;
    }

    @Override
    public String toString() {
        return "KeyedChain[" + fingerprint + "]";
    }
}
