package dev.agora.core.security;

import dev.agora.core.model.LinearText;
import dev.agora.core.model.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.text.Normalizer;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The salt, iteration count and keys that a server stores for SCRAM-SHA-256. Immutable. Source: RFC 5802 §3, RFC 7677;
 * the stored text is that of RFC 5803.
 */
final class ScramVerifier {
    /** OWASP's number for PBKDF2 with SHA-256. */
    static final int ROUNDS = 600_000;

    private static final int KEY_BITS = 256;
    private static final String HMAC = "HmacSHA256";
    private static final Pattern STORED = Pattern.compile(
            "SCRAM-SHA-256\\$(?<rounds>[0-9]{1,9}):(?<salt>[^$]+)\\$(?<storedKey>[^:]+):(?<serverKey>\\S+)");

    private final ScramLogins.Salting salting;
    private final byte[] storedKey;
    private final byte[] serverKey;

    private ScramVerifier(ScramLogins.Salting salting, byte[] storedKey, byte[] serverKey) {
        this.salting = salting;
        this.storedKey = storedKey;
        this.serverKey = serverKey;
    }

    /** The verifier of a password; takes some tenths of a second. Of SASLprep (RFC 4013) it does the normalization. */
    static ScramVerifier of(String password, ScramLogins.Salting salting) {
        char[] prepared = LinearText.normalized(password, Normalizer.Form.NFKC).toCharArray();
        try {
            byte[] salted = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(prepared, decode(salting.salt()), salting.rounds(), KEY_BITS))
                    .getEncoded();
            return new ScramVerifier(salting, Sha256.of(hmac(salted, "Client Key")), hmac(salted, "Server Key"));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has PBKDF2 with SHA-256", impossible);
        }
    }

    /** The verifier among an account's hashes; empty when its password was set while SCRAM was off. */
    static Optional<ScramVerifier> in(String hashes) {
        Matcher stored = STORED.matcher(hashes);
        return stored.find()
                ? Optional.of(new ScramVerifier(
                        new ScramLogins.Salting(stored.group("salt"), Integer.parseInt(stored.group("rounds"))),
                        decode(stored.group("storedKey")),
                        decode(stored.group("serverKey"))))
                : Optional.empty();
    }

    ScramLogins.Salting salting() {
        return salting;
    }

    /** Whether a client's proof, in Base64, shows that it knows the password. */
    boolean fits(String authMessage, String proof) {
        byte[] clientKey = decode(proof);
        byte[] signature = hmac(storedKey, authMessage);
        if (clientKey.length != signature.length) {
            return false;
        }
        for (int at = 0; at < signature.length; at++) {
            clientKey[at] ^= signature[at];
        }
        return MessageDigest.isEqual(Sha256.of(clientKey), storedKey);
    }

    /** What shows the client that the server knows the password too, in Base64. */
    String sign(String authMessage) {
        return encode(hmac(serverKey, authMessage));
    }

    /** As it is stored. */
    String text() {
        return "SCRAM-SHA-256$" + salting.rounds() + ":" + salting.salt() + "$" + encode(storedKey) + ":"
                + encode(serverKey);
    }

    static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has HMAC with SHA-256", impossible);
        }
    }

    private static String encode(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] decode(String base64) {
        return Base64.getDecoder().decode(base64);
    }
}
