package dev.agora.core.membership;

import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyFingerprint;
import dev.agora.core.crypto.KeyRing;
import java.util.List;
import java.util.Optional;

/**
 * The fingerprints of a node's cluster keys.
 *
 * @param accepted those by which others may prove themselves, the one that it seals with first; empty when it does not say
 * @param removed the last one that it removed after it had been in use
 */
public record KeyReport(List<KeyFingerprint> accepted, Optional<KeyFingerprint> removed) {
    /** That of a node which says nothing of its keys. */
    static final KeyReport NONE = new KeyReport(List.of(), Optional.empty());

    /** Copies the list. */
    public KeyReport {
        accepted = List.copyOf(accepted);
    }

    /** What a node with these keys says. */
    public static KeyReport of(KeyRing ring) {
        return new KeyReport(
                ring.all().stream().map(ClusterKey::fingerprint).toList(),
                ring.removed().reversed().stream().findFirst().map(ClusterKey::fingerprint));
    }

    /**
     * Another node's ring without the keys that this node has removed. A node that was away may never have had the key that is named as removed. It then gives
     * up each earlier key that this node does not accept.
     */
    public KeyRing prune(KeyRing ring) {
        if (removed.isEmpty()) {
            return ring;
        }
        List<KeyFingerprint> known =
                ring.keys().stream().map(ClusterKey::fingerprint).toList();
        if (known.contains(removed.get()) || !sealsWith(ring.primary().fingerprint())) {
            return ring.without(removed.get());
        }
        KeyRing pruned = ring;
        for (KeyFingerprint key : known) {
            pruned = accepted.contains(key) ? pruned : pruned.without(key);
        }
        return pruned;
    }

    /** Whether the node seals with that key. */
    public boolean sealsWith(KeyFingerprint key) {
        return !accepted.isEmpty() && accepted.getFirst().equals(key);
    }
}
