package dev.agora.core.node;

import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.Sha256;
import dev.agora.core.runtime.RandomSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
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

    private static NodeId positive(int number) {
        return new NodeId(Math.max(1, number & Integer.MAX_VALUE));
    }
}
