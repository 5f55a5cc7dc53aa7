package dev.agora.core.raft.directory;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.formation.AcceptorState;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.formation.Founding;
import java.util.List;
import java.util.Optional;

/**
 * Who a data directory is; immutable, kept in {@code data.path/identity}.
 *
 * @param node the node id, chosen or set at the first start
 * @param data the random id of this directory
 * @param cluster the cluster whose data it holds
 * @param epoch the cluster's epoch, see {@link dev.agora.core.raft.recovery.Standing#nextEpoch}
 * @param acceptor promises made during formation
 * @param replicating whether a Raft group was started here
 * @param founding the founding it takes part in, empty when it joined later
 */
public record Identity(
        NodeId node,
        DataId data,
        Optional<ClusterId> cluster,
        long epoch,
        AcceptorState acceptor,
        boolean replicating,
        Optional<Founding> founding) {
    /** An empty directory. */
    public static Identity empty(NodeId node, DataId data) {
        return new Identity(node, data, Optional.empty(), 0, AcceptorState.EMPTY, false, Optional.empty());
    }

    /** The node and directory as formation and Raft know them. */
    public Founder founder() {
        return new Founder(node, data);
    }

    /** The same after a promise or an acceptance during formation. */
    public Identity withAcceptor(AcceptorState state) {
        return new Identity(node, data, cluster, epoch, state, replicating, founding);
    }

    /** The same as a founder of that cluster. */
    public Identity founded(Founding by) {
        return new Identity(node, data, Optional.of(by.cluster()), epoch, acceptor, false, Optional.of(by));
    }

    /** The same as a later member of that cluster and epoch. */
    public Identity joined(ClusterEpoch joined) {
        return new Identity(
                node, data, Optional.of(joined.cluster()), joined.epoch(), acceptor, false, Optional.empty());
    }

    /** The same replica as the only voter of a new epoch. */
    public Identity alone(ClusterEpoch begun) {
        return new Identity(
                node,
                data,
                Optional.of(begun.cluster()),
                begun.epoch(),
                acceptor,
                true,
                Optional.of(new Founding(begun.cluster(), List.of(founder()))));
    }

    /** The cluster whose data is in the directory; empty while it only joins one. */
    public Optional<ClusterId> held() {
        return replica().map(ClusterEpoch::cluster);
    }

    /** The log that the directory holds a part of; empty when it holds none. */
    public Optional<ClusterEpoch> replica() {
        return replicating ? cluster.map(id -> new ClusterEpoch(id, epoch)) : Optional.empty();
    }

    /** The same once its replica has been opened. */
    public Identity started() {
        return new Identity(node, data, cluster, epoch, acceptor, true, founding);
    }

    /** The same node as a new directory that joins {@code joins}: its log is gone, so it must not vote with the old one's promises. */
    Identity renewed(ClusterId joins, DataId fresh) {
        return new Identity(node, fresh, Optional.of(joins), 0, AcceptorState.EMPTY, false, Optional.empty());
    }
}
