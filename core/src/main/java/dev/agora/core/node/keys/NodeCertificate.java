package dev.agora.core.node.keys;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.crypto.KeyRing;
import dev.agora.core.crypto.Keychain;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.spi.TlsMaterial;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * This node's certificate and trust for TLS between nodes, issued anew whenever the cluster keys change. Safe for all
 * threads.
 */
public final class NodeCertificate implements Supplier<TlsMaterial> {
    private final Keychain keychain;
    private final NodeId node;
    private final String host;
    private final RandomSource random;
    private volatile Issued issued; // Replaced by whichever thread first finds that the ring has changed.

    private record Issued(KeyRing ring, TlsMaterial tls) {}

    /** For a node that others reach as {@code host}. */
    public NodeCertificate(ClusterSecret secret, NodeId node, String host, RandomSource random) {
        this.keychain = secret.keychain();
        this.node = node;
        this.host = host;
        this.random = random;
        this.issued = issue(keychain.ring());
    }

    @Override
    public synchronized TlsMaterial get() {
        KeyRing ring = keychain.ring();
        if (!issued.ring.equals(ring)) {
            issued = issue(ring);
        }
        return issued.tls;
    }

    private Issued issue(KeyRing ring) {
        return new Issued(ring, new ClusterAuthority(ring, random).issue(node, List.of(host)));
    }

    /** Gives each later one to {@code user}, who has {@code present}. */
    public void listen(TlsMaterial present, Consumer<TlsMaterial> user) {
        keychain.listen(_ -> user.accept(get()));
        TlsMaterial now = get();
        if (!now.equals(present)) {
            user.accept(now);
        }
    }
}
