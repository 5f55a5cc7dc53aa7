package dev.agora.core.node.keys;

import dev.agora.core.config.ClusterConfig;
import dev.agora.core.config.Secret;
import dev.agora.core.crypto.ClusterKey;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.raft.directory.KeyRingFile;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The cluster keys with which a node starts: {@code cluster.key}, or those that it was given after that one while it ran. A node that stands alone has a key that
 * lives as long as the process.
 *
 * @param keychain the keys from now on
 * @param configured {@code cluster.key}; empty when there is none
 */
public record ClusterSecret(Keychain keychain, Optional<ClusterKey> configured) {
    private static final Logger log = LoggerFactory.getLogger(ClusterSecret.class);

    /** Takes the keys from the settings and the data directory. @throws IOException when the file there is damaged; says what to do */
    public static ClusterSecret open(ClusterConfig cluster, Path directory, RandomSource random) throws IOException {
        Optional<ClusterKey> given = cluster.key().map(Secret::reveal).map(ClusterKey::ofSecret);
        if (given.isEmpty()) {
            ClusterKey alone = ClusterKey.ofBytes(random.bytes(ClusterKey.BYTES));
            return new ClusterSecret(new Keychain(KeyRing.of(alone), _ -> {}), given);
        }
        ClusterKey configured = given.get();
        KeyRingFile file = new KeyRingFile(directory, configured, random);
        Optional<KeyRing> kept = file.read();
        KeyRing ring = kept.orElseGet(() -> KeyRing.of(configured));
        if (kept.isPresent()) {
            // The settings may hold a later key now, so the earlier ones must stop opening the file.
            try {
                file.keep(ring);
            } catch (IOException failed) {
                log.warn(
                        "removed cluster keys may open this node's key file until its next start: {}",
                        failed.toString());
            }
        } else if (file.wasThere()) {
            log.warn(
                    "cluster.key {} is none of the keys that this node has had. If you only changed the settings, stored certificates and passwords cannot be"
                            + " opened: put the former key back, and change it by 'agora cluster key'. If the cluster uses this key, delete cluster.keys in {}",
                    configured.fingerprint(),
                    directory);
        }
        warnOfUnfinishedChange(ring, configured);
        return new ClusterSecret(new Keychain(ring, file), given);
    }

    private static void warnOfUnfinishedChange(KeyRing ring, ClusterKey configured) {
        if (ring.keys().indexOf(configured) > ring.inUse()) {
            log.warn(
                    "cluster.key {} is not in use yet, and this node goes on with {}: run 'agora cluster key use'",
                    configured.fingerprint(),
                    ring.primary().fingerprint());
        }
        if (ring.accepted() < ring.inUse()) {
            log.warn(
                    "whoever has the earlier cluster key {} is still let in: run 'agora cluster key remove'",
                    ring.keys().get(ring.inUse() - 1).fingerprint());
        }
        if (ring.keys().indexOf(configured) < ring.inUse()) {
            log.warn(
                    "cluster.key is an older key, {}; this node goes on with {}, which it was given while it ran. Put that one into its settings: without its data"
                            + " directory it could not join again",
                    configured.fingerprint(),
                    ring.primary().fingerprint());
        }
    }
}
