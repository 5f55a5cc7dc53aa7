package dev.agora.coordinator.nats;

import dev.agora.spi.CoordinatorException;
import io.nats.client.AuthHandler;
import io.nats.client.support.Encoding;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a .creds file holds: the user's JWT, and the NKey whose signature of the server's nonce proves that the JWT is ours. Signs
 * with the Java runtime's Ed25519, so that the client's own cryptography library need not be shipped.
 */
final class UserCredentials implements AuthHandler {
    private static final Pattern JWT = block("NATS USER JWT");
    private static final Pattern SEED = block("USER NKEY SEED");
    private static final Pattern SEED_FORM = Pattern.compile("SU[A-Z2-7]{56}");
    private static final Pattern EXPIRY = Pattern.compile("\"exp\":\\s*([1-9]\\d{0,10})\\b");
    private static final int PREFIX_BYTES = 2;
    private static final int KEY_BYTES = 32;

    private final String jwt;
    private final PrivateKey key;

    private UserCredentials(String jwt, PrivateKey key) {
        this.jwt = jwt;
        this.key = key;
    }

    /** Reads the text of a .creds file; what is wrong with it is told without a word of it. */
    static UserCredentials parse(String text) {
        Matcher jwt = JWT.matcher(text);
        Matcher seed = SEED.matcher(text);
        if (!jwt.find() || !seed.find()) {
            throw refused(
                    "is no .creds text: it needs the blocks BEGIN NATS USER JWT and BEGIN USER NKEY SEED",
                    "give such a file");
        }
        try {
            var spec = new EdECPrivateKeySpec(NamedParameterSpec.ED25519, key(seed.group(1)));
            return new UserCredentials(
                    jwt.group(1), KeyFactory.getInstance("Ed25519").generatePrivate(spec));
        } catch (IllegalArgumentException damaged) {
            throw refused("holds a damaged seed: " + damaged.getMessage(), "generate it again");
        } catch (GeneralSecurityException noEd25519) {
            throw new IllegalStateException("this Java runtime lacks Ed25519", noEd25519);
        }
    }

    /**
     * The 32 bytes of the key in a seed, which is two bytes that hold the prefixes of seed and user, the key, and a CRC-16 (XMODEM), lower byte
     * first, in base 32. Source: github.com/nats-io/nkeys, strkey.go.
     */
    private static byte[] key(String seed) {
        if (!SEED_FORM.matcher(seed).matches()) {
            throw new IllegalArgumentException("a user's has 58 letters and digits of base 32 and begins with SU");
        }
        byte[] bytes = Encoding.base32Decode(seed.toCharArray());
        int crc = 0;
        for (int i = 0; i < PREFIX_BYTES + KEY_BYTES; i++) {
            crc ^= (bytes[i] & 0xff) << 8;
            for (int bit = 0; bit < 8; bit++) {
                crc = (crc & 0x8000) == 0 ? crc << 1 : (crc << 1) ^ 0x1021;
            }
        }
        if ((byte) crc != bytes[PREFIX_BYTES + KEY_BYTES] || (byte) (crc >> 8) != bytes[bytes.length - 1]) {
            throw new IllegalArgumentException("its check sum is wrong");
        }
        return Arrays.copyOfRange(bytes, PREFIX_BYTES, PREFIX_BYTES + KEY_BYTES);
    }

    /** When the JWT expires, which a server that refuses it does not say; empty when it never does or cannot be read. Source: RFC 7519 §4.1.4. */
    Optional<Instant> end() {
        String claims = jwt.replaceAll("^[^.]*\\.|\\..*", "");
        try {
            Matcher expiry = EXPIRY.matcher(new String(Base64.getUrlDecoder().decode(claims), StandardCharsets.UTF_8));
            return expiry.results().findFirst().map(found -> Instant.ofEpochSecond(Long.parseLong(found.group(1))));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty(); // The server refuses such a JWT.
        }
    }

    @Override
    public byte[] sign(byte[] nonce) {
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update(nonce);
            return signature.sign();
        } catch (GeneralSecurityException noEd25519) {
            throw new IllegalStateException("this Java runtime lacks Ed25519", noEd25519);
        }
    }

    /** Empty: the server takes the public key from the JWT. */
    @Override
    public char[] getID() {
        return new char[0];
    }

    @Override
    public char[] getJWT() {
        return jwt.toCharArray();
    }

    private static Pattern block(String name) {
        return Pattern.compile("-BEGIN " + name + "-+\\s+(\\S+)\\s+-+END " + name + "-");
    }

    private static CoordinatorException refused(String what, String remedy) {
        return CoordinatorException.config(
                "BAD_CREDENTIALS", "credentials *** " + what + "; " + remedy + ", such as with 'nsc generate creds'");
    }
}
