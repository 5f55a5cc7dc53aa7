package dev.agora.core.crypto;

import dev.agora.core.model.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;

/** A key pair on P-256, made from uniform bytes. Immutable; never printed. Source: FIPS 186-5 §A.2.1 (extra random bits). */
final class EcKey {
    /** Uniform bytes that make a key: 128 bits more than the order has. */
    static final int SEED_BYTES = 48;

    private static final int IDENTIFIER_BYTES = 20;
    private static final ASN1ObjectIdentifier CURVE = SECObjectIdentifiers.secp256r1;

    static final ECDomainParameters DOMAIN = new ECDomainParameters(CustomNamedCurves.getByOID(CURVE));
    static final AlgorithmIdentifier ALGORITHM = new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, CURVE);

    private final BigInteger scalar;
    private final byte[] point;

    private EcKey(BigInteger scalar) {
        this.scalar = scalar;
        this.point =
                new FixedPointCombMultiplier().multiply(DOMAIN.getG(), scalar).getEncoded(false);
    }

    /** The key pair of {@value #SEED_BYTES} uniform bytes; the same bytes give the same pair. */
    static EcKey of(byte[] seed) {
        if (seed.length != SEED_BYTES) {
            throw new IllegalArgumentException("seed must have " + SEED_BYTES + " bytes, had " + seed.length);
        }
        BigInteger range = DOMAIN.getN().subtract(BigInteger.ONE);
        return new EcKey(new BigInteger(1, seed).mod(range).add(BigInteger.ONE));
    }

    /** The ECDSA signature of a message's SHA-256, r and s; the same message gives the same. Source: RFC 6979 §3.2. */
    BigInteger[] sign(byte[] message) {
        ECDSASigner signer = new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest()));
        signer.init(true, new ECPrivateKeyParameters(scalar, DOMAIN));
        return signer.generateSignature(Sha256.of(message));
    }

    SubjectPublicKeyInfo publicKey() {
        return new SubjectPublicKeyInfo(ALGORITHM, point);
    }

    /** Names the public key in certificates: the first 160 bits of its SHA-256. Source: RFC 7093 §2, method 1. */
    byte[] identifier() {
        return Arrays.copyOf(Sha256.of(point), IDENTIFIER_BYTES);
    }

    /** PKCS #8 in PEM. The public point is inside: readers other than the JDK's insist on it (RFC 5915 §3). */
    String privateKeyPem() {
        ECPrivateKey key = new ECPrivateKey(DOMAIN.getN().bitLength(), scalar, new DERBitString(point), null);
        try {
            return Pem.encode("PRIVATE KEY", new PrivateKeyInfo(ALGORITHM, key).getEncoded());
        } catch (IOException impossible) {
            throw new UncheckedIOException("encoding a private key in memory failed", impossible);
        }
    }

    @Override
    public String toString() {
        return "EcKey[***]";
    }
}
