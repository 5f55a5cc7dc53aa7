package dev.agora.core.bus.engine;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.List;

/** The dependencies that the {@link OriginRow}s of one engine share. */
record ReceivingParts(
        long heartbeatNanos,
        BusBounds bounds,
        RandomSource random,
        Effects effects,
        Resyncs resyncs,
        Unproven unproven,
        FrameRings rings,
        Candidates candidates) {
    /** Lists the nodes that can be asked for missing frames. */
    @FunctionalInterface
    interface Candidates {
        /** Live nodes in the order in which they are to be asked for frames of an origin: itself first. */
        List<NodeId> forOrigin(NodeId origin);
    }
}
