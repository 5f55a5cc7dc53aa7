package dev.agora.core.crypto;

import java.security.GeneralSecurityException;
import java.util.function.UnaryOperator;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** HKDF with SHA-256, extract and expand. Stateless; safe for all threads. Source: RFC 5869 §2; JEP 510. */
public final class Hkdf {
    /** Bytes of a pseudo-random key. */
    public static final int KEY_BYTES = 32;

    /** Largest output: 255 hash lengths. Source: RFC 5869 §2.3. */
    public static final int MAX_OUTPUT_BYTES = 255 * KEY_BYTES;

    private static final String ALGORITHM = "HKDF-SHA256";

    private static final String HMAC = "HmacSHA256";

    private Hkdf() {}

    /** Extract, then expand to {@code length} bytes, 1 to {@value #MAX_OUTPUT_BYTES}. */
    public static byte[] derive(byte[] input, byte[] salt, byte[] info, int length) {
        HKDFParameterSpec.Builder extract = HKDFParameterSpec.ofExtract().addIKM(new SecretKeySpec(input, "Generic"));
        HKDFParameterSpec.Builder salted = salt.length == 0 ? extract : extract.addSalt(salt);
        return run(salted.thenExpand(info, length));
    }

    /** Expands a pseudo-random key of at least {@value #KEY_BYTES} bytes to {@code length} bytes. */
    public static byte[] expand(byte[] pseudoRandomKey, byte[] info, int length) {
        return run(HKDFParameterSpec.expandOnly(new SecretKeySpec(pseudoRandomKey, "Generic"), info, length));
    }

    /**
     * A function from info to a key of {@value #KEY_BYTES} bytes, as {@link #expand} gives it, which prepares the pseudo-random key only once. Safe for all
     * threads. Source: RFC 5869 §2.3, T(1).
     */
    static UnaryOperator<byte[]> keysOf(byte[] pseudoRandomKey) {
        try {
            Mac prepared = Mac.getInstance(HMAC);
            prepared.init(new SecretKeySpec(pseudoRandomKey, HMAC));
            prepared.update(new byte[0]); // Hashes the inner pad.
            return info -> firstBlock(prepared, info);
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("the JDK lacks " + HMAC, broken);
        }
    }

    private static byte[] firstBlock(Mac prepared, byte[] info) {
        try {
            Mac mac = (Mac) prepared.clone();
            mac.update(info);
            return mac.doFinal(new byte[] {1});
        } catch (CloneNotSupportedException foreign) {
            throw new IllegalStateException(
                    HMAC + " of " + prepared.getProvider() + " cannot be cloned; put SunJCE first in java.security",
                    foreign);
        }
    }

    private static byte[] run(HKDFParameterSpec spec) {
        try {
            return KDF.getInstance(ALGORITHM).deriveData(spec);
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException(ALGORITHM + " failed; a JDK of version 25 or later provides it", broken);
        }
    }
}
