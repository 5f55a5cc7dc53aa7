package dev.agora.core.bus.engine;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.List;
import java.util.function.Function;

/**
 * The dependencies that the {@link OriginRow}s of one engine share.
 *
 * @param candidates lists the live nodes in the order in which to ask them for the frames of an origin, the origin first
 */
record ReceivingParts(
        long heartbeatNanos,
        BusBounds bounds,
        RandomSource random,
        Effects effects,
        Resyncs resyncs,
        Unproven unproven,
        FrameRings rings,
        Function<NodeId, List<NodeId>> candidates) {}
