package dev.agora.core.node;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.Identity;
import dev.agora.core.runtime.Hosts;
import dev.agora.core.runtime.RandomSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Locale;

/**
 * The node id of an empty directory when {@code cluster.node-id} is not set. It follows from the address that the other nodes use, so a machine
 * that lost its disk comes back under its own id and takes the place of its earlier directory.
 */
final class DerivedNodeId {
    private DerivedNodeId() {}

    /** The id of the node at {@code rpc}; a random one when the port is 0, for then the address is not known yet. */
    static NodeId of(HostPort rpc, RandomSource random) {
        if (rpc.port() == 0) {
            return positive(random.below(Integer.MAX_VALUE));
        }
        byte[] address = rpc.toString().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
        return positive(ByteBuffer.wrap(Sha256.of(address)).getInt());
    }

    /**
     * Gives an empty directory the next id when a node that has moved away from this address still has its id. Returns whether it did. Blocks.
     *
     * @param own the address of this node's gossip
     * @param namesake that of the other node; if it is the same, two nodes were given one address, which no id mends
     */
    static boolean takeNext(DataDirectory directory, HostPort own, HostPort namesake) throws IOException {
        Identity taken = directory.identity();
        if (isOneAddress(own, namesake) || !taken.equals(Identity.empty(taken.node(), taken.data()))) {
            return false;
        }
        directory.change(_ -> Identity.empty(positive(taken.node().value() + 1), taken.data()));
        return true;
    }

    /** Whether two addresses lead to one port. May wait for DNS. */
    static boolean isOneAddress(HostPort one, HostPort other) {
        return one.port() == other.port()
                && !Collections.disjoint(Hosts.addresses(one.host()), Hosts.addresses(other.host()));
    }

    private static NodeId positive(int number) {
        return new NodeId(Math.max(1, number & Integer.MAX_VALUE));
    }
}
