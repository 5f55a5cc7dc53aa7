package dev.agora.core.crypto;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;

/** Builds the X.509 certificates that this package issues. Stateless. Source: RFC 5280 §4. */
final class Certificates {
    private static final ASN1ObjectIdentifier ACME_IDENTIFIER = new ASN1ObjectIdentifier("1.3.6.1.5.5.7.1.31");

    private Certificates() {}

    /** The fields that all certificates have: issuer, subject, serial number and validity. */
    record Frame(X500Name issuer, X500Name subject, BigInteger serial, Instant notBefore, Instant notAfter) {}

    /** A certificate that may sign others, by its own key. */
    static String authorityPem(Frame frame, EcKey key) {
        return pem(frame, key, key, builder -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            builder.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(key.identifier()));
        });
    }

    /** A certificate for TLS as server and client, signed by {@code signer}. */
    static String leafPem(Frame frame, EcKey key, EcKey signer, GeneralNames names) {
        return pem(frame, key, signer, builder -> {
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            builder.addExtension(Extension.subjectAlternativeName, false, names);
            builder.addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(key.identifier()));
            builder.addExtension(
                    Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(signer.identifier()));
        });
    }

    /** A certificate with nothing but a name and the digest of an ACME key authorization, signed by its own key (RFC 8737 §3). */
    static String challengePem(Frame frame, EcKey key, GeneralNames name, byte[] digest) {
        return pem(frame, key, key, builder -> {
            builder.addExtension(Extension.subjectAlternativeName, false, name);
            builder.addExtension(ACME_IDENTIFIER, true, new DEROctetString(digest));
        });
    }

    private static String pem(Frame frame, EcKey key, EcKey signer, Extensions extensions) {
        X509v3CertificateBuilder builder = new X509v3CertificateBuilder(
                frame.issuer(),
                frame.serial(),
                Date.from(frame.notBefore()),
                Date.from(frame.notAfter()),
                frame.subject(),
                key.publicKey());
        try {
            extensions.addTo(builder);
            return Pem.encode(
                    "CERTIFICATE",
                    builder.build(new DeterministicSigner(signer)).getEncoded());
        } catch (IOException impossible) {
            throw new UncheckedIOException("building a certificate in memory failed", impossible);
        }
    }

    /** Adds the extensions of one kind of certificate. */
    private interface Extensions {
        void addTo(X509v3CertificateBuilder builder) throws IOException;
    }
}
