package dev.agora.core.raft.peer;

import dev.agora.core.crypto.ClusterAuthority;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.DataId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.RandomId;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.rpc.HostResolver;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Names of Raft peers. A peer's id is {@code NODE_DATAID}, its address the name {@code agora:///CLUSTER/NODE}, which gRPC asks this class to
 * resolve on each connection attempt: so a node may come back under another address, and the Raft configuration stays as it is. The peer's
 * certificate must name the node. Process-wide, because gRPC's registry is; safe for all threads.
 */
public final class PeerNames {
    private static final String SCHEME = "agora";
    private static final Map<String, HostPort> ADDRESSES = new ConcurrentHashMap<>();

    static {
        HostResolver.register(SCHEME, (address, _) -> target(address));
    }

    private PeerNames() {}

    /** Says where a node listens now. */
    public static void publish(ClusterId cluster, NodeId node, HostPort address) {
        ADDRESSES.put(cluster + "/" + node, address);
    }

    /** The same for a node that is a peer already. */
    public static void publish(RaftPeer peer, HostPort address) {
        ADDRESSES.put(URI.create(peer.getAddress()).getPath().substring(1), address);
    }

    /** The peer id {@code NODE-ID_DATA-ID}. */
    public static RaftPeerId peerId(Founder founder) {
        return RaftPeerId.valueOf(founder.node() + "_" + founder.data());
    }

    /** The peer with a name for its address, which membership resolves. */
    public static RaftPeer peer(ClusterId cluster, Founder founder) {
        return RaftPeer.newBuilder()
                .setId(peerId(founder))
                .setAddress(SCHEME + ":///" + cluster + "/" + founder.node())
                .build();
    }

    /** Node and data directory of a peer id; empty when it is not one of ours. */
    public static Optional<Founder> founder(@Nullable RaftPeerId id) {
        if (id == null) {
            return Optional.empty();
        }
        String text = id.toString();
        int cut = text.indexOf('_');
        try {
            return cut < 1
                    ? Optional.empty()
                    : Optional.of(new Founder(
                            new NodeId(Integer.parseInt(text.substring(0, cut))),
                            RandomId.parse(text.substring(cut + 1), DataId::new)));
        } catch (IllegalArgumentException foreign) {
            return Optional.empty();
        }
    }

    /** The node in a peer id; empty for null or an id of another form. */
    public static Optional<NodeId> node(@Nullable RaftPeerId id) {
        return founder(id).map(Founder::node);
    }

    private static HostResolver.Target target(URI address) {
        String name = address.getPath().substring(1);
        NodeId node = new NodeId(Integer.parseInt(name.substring(name.indexOf('/') + 1)));
        return new HostResolver.Target(
                ClusterAuthority.serverName(node), () -> Optional.ofNullable(ADDRESSES.get(name)));
    }
}
