package dev.agora.core.crypto;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import javax.crypto.Cipher;
import javax.crypto.KeyAgreement;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.util.Arrays;

/**
 * Encrypts a push message as one record of {@code aes128gcm}, so that the push service cannot read it. Stateless; safe
 * for all threads. Source: RFC 8291, RFC 8188.
 */
public final class WebPushCipher {
    /** Bytes of a secret that a client chose beside its key. */
    public static final int SECRET_BYTES = 16;

    /** Largest message (RFC 8291 §4). */
    static final int MOST_BYTES = 3993;

    private static final int POINT_BYTES = 65;
    private static final int RECORD_BYTES = 4096;
    private static final int TAG_BITS = 128;
    private static final int KEY_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final byte UNCOMPRESSED = 4;
    private static final byte LAST_RECORD = 2;

    private WebPushCipher() {}

    /**
     * Encrypts for a client.
     *
     * @param client its public key, an uncompressed point on P-256
     * @param secret that it chose, {@value #SECRET_BYTES} bytes
     * @param salt {@value #SECRET_BYTES} random bytes
     * @throws IllegalArgumentException when the key is none, or a length is wrong
     */
    public static byte[] encrypt(byte[] message, byte[] client, byte[] secret, byte[] salt) {
        try {
            KeyPairGenerator pairs = KeyPairGenerator.getInstance("EC");
            pairs.initialize(new ECGenParameterSpec("secp256r1"));
            return encrypt(message, client, secret, salt, pairs.generateKeyPair());
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("this JDK has no P-256", broken);
        }
    }

    static byte[] encrypt(byte[] message, byte[] client, byte[] secret, byte[] salt, KeyPair own) {
        if (message.length > MOST_BYTES || secret.length != SECRET_BYTES || salt.length != SECRET_BYTES) {
            throw new IllegalArgumentException("a message has at most " + MOST_BYTES + " bytes, secret and salt have "
                    + SECRET_BYTES + ": " + message.length + ", " + secret.length + ", " + salt.length);
        }
        byte[] sender = SubjectPublicKeyInfo.getInstance(own.getPublic().getEncoded())
                .getPublicKeyData()
                .getBytes();
        byte[] info = Arrays.concatenate("WebPush: info\0".getBytes(StandardCharsets.US_ASCII), client, sender);
        byte[] input = Hkdf.derive(agree(own, client), secret, info, Hkdf.KEY_BYTES);
        byte[] key = Hkdf.derive(input, salt, label("Content-Encoding: aes128gcm\0"), KEY_BYTES);
        byte[] nonce = Hkdf.derive(input, salt, label("Content-Encoding: nonce\0"), NONCE_BYTES);
        byte[] head = ByteBuffer.allocate(SECRET_BYTES + Integer.BYTES + 1)
                .put(salt)
                .putInt(RECORD_BYTES)
                .put((byte) POINT_BYTES)
                .array();
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            return Arrays.concatenate(
                    head, sender, cipher.doFinal(Arrays.concatenate(message, new byte[] {LAST_RECORD})));
        } catch (GeneralSecurityException broken) {
            throw new IllegalStateException("this JDK has no AES-GCM", broken);
        }
    }

    private static byte[] label(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static byte[] agree(KeyPair own, byte[] client) {
        try {
            if (client.length != POINT_BYTES || client[0] != UNCOMPRESSED) {
                throw new IllegalArgumentException("a public key has " + POINT_BYTES + " bytes and begins with 4");
            }
            X509EncodedKeySpec point =
                    new X509EncodedKeySpec(new SubjectPublicKeyInfo(EcKey.ALGORITHM, client).getEncoded());
            KeyAgreement agreement = KeyAgreement.getInstance("ECDH");
            agreement.init(own.getPrivate());
            agreement.doPhase(KeyFactory.getInstance("EC").generatePublic(point), true);
            return agreement.generateSecret();
        } catch (GeneralSecurityException | IOException wrong) {
            throw new IllegalArgumentException("this is no public key on P-256", wrong);
        }
    }
}
