package dev.agora.core.crypto;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/**
 * The cluster key as nodes use it: the root of every key that nodes share. Immutable; never printed. Safe for all threads. Source: RFC 9106
 * §4 (Argon2id, 64 MiB, 3 passes).
 */
public final class ClusterKey {
    /** Shortest secret accepted, in characters. */
    static final int MIN_SECRET_CHARACTERS = 8;

    /** Length of a key. */
    public static final int BYTES = Hkdf.KEY_BYTES;

    /** What {@link #generate} begins a secret with. */
    private static final String GENERATED = "agora-key-";

    private static final byte[] STRETCH_LABEL = label("dev.agora cluster key 1");
    private static final byte[] DERIVE_LABEL = label("dev.agora derive 1");
    private static final int MEMORY_KIB = 64 * 1024;
    private static final int PASSES = 3;

    private final byte[] root;

    private ClusterKey(byte[] root) {
        this.root = root;
    }

    /** A secret for the settings that holds {@code random}, {@value #BYTES} bytes that nobody can guess. */
    public static String generate(byte[] random) {
        return GENERATED + Base64.getUrlEncoder().withoutPadding().encodeToString(ofBytes(random).root);
    }

    /**
     * The key of an operator's secret. One that {@link #generate} made is the key itself; any other may be a phrase that can be guessed, so it is stretched: 64 MiB and
     * some 0.6 s, once at start. The salt is a fixed label, so that all nodes find the same key from the secret alone.
     *
     * @throws IllegalArgumentException when the secret is shorter than {@value #MIN_SECRET_CHARACTERS} characters
     */
    public static ClusterKey ofSecret(String secret) {
        if (secret.length() < MIN_SECRET_CHARACTERS) {
            throw new IllegalArgumentException("the cluster key has " + secret.length() + " characters, at least "
                    + MIN_SECRET_CHARACTERS + " are needed; 'agora cluster key generate' makes a good one");
        }
        if (secret.startsWith(GENERATED)) {
            return ofGenerated(secret);
        }
        Argon2Parameters parameters = new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withSalt(STRETCH_LABEL)
                .withMemoryAsKB(MEMORY_KIB)
                .withIterations(PASSES)
                .withParallelism(1)
                .build();
        Argon2BytesGenerator generator = new Argon2BytesGenerator();
        generator.init(parameters);
        byte[] root = new byte[BYTES];
        generator.generateBytes(secret.getBytes(StandardCharsets.UTF_8), root);
        return new ClusterKey(root);
    }

    private static ClusterKey ofGenerated(String secret) {
        try {
            return ofBytes(Base64.getUrlDecoder().decode(secret.substring(GENERATED.length())));
        } catch (IllegalArgumentException damaged) {
            throw new IllegalArgumentException(
                    "the cluster key begins with " + GENERATED
                            + " and is not as 'agora cluster key generate' printed it: copy it whole",
                    damaged);
        }
    }

    /** A key from the bytes that {@link #toBytes} gave, or from random ones, which need no stretching. */
    public static ClusterKey ofBytes(byte[] bytes) {
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("a cluster key has " + BYTES + " bytes, not " + bytes.length);
        }
        return new ClusterKey(bytes.clone());
    }

    /** The key itself, {@value #BYTES} bytes: as secret as what it was made from. */
    public byte[] toBytes() {
        return root.clone();
    }

    /** Its name for people. */
    public KeyFingerprint fingerprint() {
        return new KeyFingerprint(
                ByteBuffer.wrap(derive("fingerprint 1", Integer.BYTES)).getInt());
    }

    /** Bytes for one purpose; another {@code purpose} gives unrelated bytes. */
    public byte[] derive(String purpose, int length) {
        return Hkdf.derive(root, DERIVE_LABEL, label(purpose), length);
    }

    private static byte[] label(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ClusterKey key && Arrays.equals(root, key.root);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(root);
    }

    @Override
    public String toString() {
        return "ClusterKey[***]";
    }
}
