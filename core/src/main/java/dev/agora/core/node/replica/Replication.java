package dev.agora.core.node.replica;

import dev.agora.core.crypto.SecretSealer;
import dev.agora.core.membership.ClusterClock;
import dev.agora.core.membership.GossipMembership;
import dev.agora.core.model.NodeId;
import dev.agora.core.node.keys.StoreSecret;
import dev.agora.core.raft.RaftNode;
import dev.agora.core.raft.readiness.Hindrance;
import dev.agora.core.runtime.UnavailableException;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.rocks.RocksStore;
import java.util.Optional;
import java.util.function.Function;

/** The parts of a node that replication depends on. */
public record Replication(
        NodeId node,
        GossipMembership membership,
        RocksStore store,
        ServedRows rows,
        RaftNode raft,
        StoreSecret secret,
        ClusterClock clock,
        DiskGuard disk) {
    /** What is read here: on a front end another node's replica. */
    public Store served() {
        return rows.store();
    }

    /**
     * Reads for health checks and metrics, which must not wait. Empty on a front end, whose rows are another node's, while the disk
     * stalls, and when the store cannot be read: other checks tell of those.
     */
    public <T> Optional<T> glance(Function<MailReads, T> read) {
        if (rows.remote().isPresent() || raft.readiness().now().has(Hindrance.Kind.STALLED)) {
            return Optional.empty();
        }
        try {
            return Optional.of(store.read(read));
        } catch (UnavailableException toldByOtherChecks) {
            return Optional.empty();
        }
    }

    /** Why this node's replica cannot be read. Empty on a front end, which serves nothing from the store of its earlier replica. */
    public Optional<String> damage() {
        return store.damage().filter(_ -> rows.remote().isEmpty());
    }

    /** Seals what is stored. */
    public SecretSealer secrets() {
        return secret.secrets(served());
    }

    /** Whether this node's own disk is below {@code data.min-free}. */
    public boolean isShortOfSpace() {
        return membership.view().self().metadata().isShortOfSpace();
    }

    /** Why the disks have no room for new mail, if so. */
    public Optional<String> noSpace() {
        return disk.refusal();
    }
}
