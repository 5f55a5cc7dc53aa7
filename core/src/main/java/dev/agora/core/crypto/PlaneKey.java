package dev.agora.core.crypto;

import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.SecretKeySpec;

/** One cluster key as one plane uses it: the root of the sealing keys of all starts of all nodes. Safe for all threads. */
final class PlaneKey {
    private static final String HMAC = "HmacSHA256";
    private static final int HINT_BYTES = 4;
    private static final byte[] SEAL_LABEL = "seal".getBytes(StandardCharsets.UTF_8);
    private static final byte[] HINT_LABEL = "hint".getBytes(StandardCharsets.UTF_8);

    private final ClusterKey source;
    private final int hint;
    /** Keyed with the root; guarded by this object. */
    private final Mac hmac;

    PlaneKey(ClusterKey key, Plane plane) {
        this.source = key;
        byte[] root = key.derive("plane " + plane.name() + " version " + SealHeader.VERSION, Hkdf.KEY_BYTES);
        this.hint = ByteBuffer.wrap(Hkdf.expand(root, HINT_LABEL, HINT_BYTES)).getInt();
        try {
            this.hmac = Mac.getInstance(HMAC);
            hmac.init(new SecretKeySpec(root, HMAC));
        } catch (GeneralSecurityException absent) {
            throw new IllegalStateException("the JDK lacks " + HMAC, absent);
        }
    }

    /** The cluster key that this is made from. */
    ClusterKey source() {
        return source;
    }

    /** Tells keys of a ring and clusters of a broker apart without a try; proves nothing. */
    int hint() {
        return hint;
    }

    /**
     * The AES-256 key of one start of one node: the first block of HKDF-Expand (RFC 5869 §2.3). A forger can ask for a
     * new key with each frame, and {@link Hkdf#expand} would look up and key an HMAC each time.
     */
    synchronized SecretKey sealingKey(NodeId origin, BootId boot) {
        byte[] infoAndCounter = ByteBuffer.allocate(SEAL_LABEL.length + 4 + BootId.BYTES + 1)
                .put(SEAL_LABEL)
                .putInt(origin.value())
                .putLong(boot.high())
                .putLong(boot.low())
                .put((byte) 1)
                .array();
        return new SecretKeySpec(hmac.doFinal(infoAndCounter), "AES");
    }
}
