package dev.agora.core.crypto;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's cluster keys in the order in which it was given them. The node seals and issues with the key in use. It
 * opens and trusts with that key, all later keys, and the earlier keys that were not removed. It never goes back, so
 * nobody who has only an older key can bring that back into use. Immutable.
 *
 * @param keys all keys, the oldest first
 * @param inUse place of the key in use
 * @param accepted place of the oldest key that is not removed; those before it only open what was stored in their time
 */
public record KeyRing(List<ClusterKey> keys, int inUse, int accepted) {
    /** Most keys: a change each month for sixteen years. */
    static final int MAX_KEYS = 200;

    /** Most keys that are accepted at a time: each node tells the others of all of them. */
    static final int MAX_ACCEPTED = 8;

    /** Checks the places and copies the list. */
    public KeyRing {
        keys = List.copyOf(keys);
        if (accepted < 0 || accepted > inUse || inUse >= keys.size() || keys.size() > MAX_KEYS) {
            throw new IllegalArgumentException("a ring of " + keys.size() + " keys, of which " + inUse
                    + " is in use and " + accepted + " the oldest accepted");
        }
    }

    /** A ring of one key. */
    public static KeyRing of(ClusterKey only) {
        return new KeyRing(List.of(only), 0, 0);
    }

    /** The key in use. */
    public ClusterKey primary() {
        return keys.get(inUse);
    }

    /** All keys by which other nodes may prove themselves, the one in use first. */
    public List<ClusterKey> all() {
        return Stream.concat(Stream.of(primary()), keys.subList(accepted, keys.size()).stream())
                .distinct()
                .toList();
    }

    /** The keys that were in use before and prove nothing any more. */
    public List<ClusterKey> removed() {
        return keys.subList(0, accepted);
    }

    /** A key that is not removed; empty when there is none with that fingerprint. */
    public Optional<ClusterKey> find(KeyFingerprint fingerprint) {
        return all().stream()
                .filter(key -> key.fingerprint().equals(fingerprint))
                .findFirst();
    }

    /**
     * The same with a new key, which is accepted from now on and not in use yet; unchanged when that was done before.
     *
     * @throws IllegalArgumentException when it was in use before, or another one waits to be used; says what to do
     */
    public KeyRing add(ClusterKey key) {
        int place = keys.indexOf(key);
        if (place >= inUse) {
            return this;
        }
        if (place >= 0) {
            throw new IllegalArgumentException("the key " + key.fingerprint() + " was in use before "
                    + primary().fingerprint()
                    + ", and a cluster never goes back: 'agora cluster key generate' makes a new one");
        }
        if (inUse < keys.size() - 1) {
            KeyFingerprint waiting = keys.getLast().fingerprint();
            throw new IllegalArgumentException("the key " + key.fingerprint() + " cannot be added while " + waiting
                    + " waits to be used: run 'agora cluster key use " + waiting + "' or 'agora cluster key remove "
                    + waiting + "' first");
        }
        if (keys.size() - accepted == MAX_ACCEPTED) {
            KeyFingerprint last = keys.get(inUse - 1).fingerprint();
            throw new IllegalArgumentException("the key " + key.fingerprint() + " cannot be added: this node accepts "
                    + MAX_ACCEPTED + " keys already; 'agora cluster key remove " + last
                    + "' removes all that came before the one in use");
        }
        if (keys.size() == MAX_KEYS) {
            throw new IllegalArgumentException(
                    "the key " + key.fingerprint() + " cannot be added: a cluster has at most " + MAX_KEYS
                            + " keys in its life, for they open what was stored in their time; restore a backup to a new cluster");
        }
        return new KeyRing(Stream.concat(keys.stream(), Stream.of(key)).toList(), inUse, accepted);
    }

    /** The same with that key in use. @throws IllegalArgumentException when it is unknown, or was in use before; says what to do */
    public KeyRing use(KeyFingerprint fingerprint) {
        int place = keys.indexOf(require(fingerprint));
        if (place < inUse) {
            throw new IllegalArgumentException("the key " + fingerprint + " was in use before "
                    + primary().fingerprint()
                    + ", and a cluster never goes back: add a new one by 'agora cluster key add' and use that");
        }
        return new KeyRing(keys, place, accepted);
    }

    /**
     * The same without that key and those before it; unchanged when that was done before.
     *
     * @throws IllegalArgumentException when it is unknown or in use; says what to do
     */
    public KeyRing remove(KeyFingerprint fingerprint) {
        if (removed().stream().anyMatch(key -> key.fingerprint().equals(fingerprint))) {
            return this;
        }
        int place = keys.indexOf(require(fingerprint));
        if (place == inUse) {
            throw new IllegalArgumentException("the key " + fingerprint
                    + " cannot be removed while it is in use: run 'agora cluster key use' with another one first");
        }
        return place < inUse
                ? new KeyRing(keys, inUse, place + 1)
                : new KeyRing(keys.subList(0, place), inUse, accepted);
    }

    private ClusterKey require(KeyFingerprint fingerprint) {
        return find(fingerprint)
                .orElseThrow(() -> new IllegalArgumentException("this node has no key " + fingerprint
                        + ": 'agora cluster key list' shows which nodes have it; run this command on one of them"));
    }

    /** The same with {@code key} in use, when it comes after the one in use: what another node shows by sealing with it. */
    KeyRing upTo(ClusterKey key) {
        int place = keys.indexOf(key);
        return place > inUse ? new KeyRing(keys, place, accepted) : this;
    }

    /** The same without that key, when it was in use before: what another node says to have removed. */
    public KeyRing without(KeyFingerprint fingerprint) {
        return find(fingerprint)
                .filter(key -> keys.indexOf(key) < inUse)
                .map(_ -> remove(fingerprint))
                .orElse(this);
    }
}
