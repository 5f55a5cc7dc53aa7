package dev.agora.core.membership;

import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;

/**
 * One member as this node sees it.
 *
 * @param id its node id
 * @param boot which start of its process
 * @param state its state
 * @param metadata what it says of itself
 * @param gossip where it hears gossip
 */
public record Member(NodeId id, BootId boot, MemberState state, NodeMetadata metadata, HostPort gossip) {
    /** A member that hears gossip where its node RPC listens, as it does when only {@code cluster.rpc-port} is set. */
    public Member(NodeId id, BootId boot, MemberState state, NodeMetadata metadata) {
        this(id, boot, state, metadata, metadata.rpc());
    }

    /** Whether it holds data, as all but front ends do. */
    public boolean hasReplica() {
        return metadata.replica() != ReplicaKind.NONE;
    }
}
