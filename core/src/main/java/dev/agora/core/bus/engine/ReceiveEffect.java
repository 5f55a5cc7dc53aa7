package dev.agora.core.bus.engine;

import dev.agora.core.event.EventBatch;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.util.SortedSet;

/** An action that the driver must carry out after a step of the {@link ReceivingEngine}. */
public sealed interface ReceiveEffect {
    /** Pass the events of one start of a node to the listeners. */
    record Deliver(NodeId origin, BootId boot, EventBatch batch) implements ReceiveEffect {}

    /** Tell the listeners at once that events of a node may be lost. */
    record Resync(NodeId origin, String reason) implements ReceiveEffect {}

    /** Tell the listeners to read their state again, once for all Resyncs since the previous time. */
    record Reread(SortedSet<NodeId> origins) implements ReceiveEffect {}

    /**
     * Send a hello, which exchanges positions and asks the node to echo the random number. Every call ends in one of
     * the hello events.
     */
    record Hello(NodeId node, long random) implements ReceiveEffect {}

    /** Ask {@code asked} for frames {@code from} to {@code to}, inclusive. Every call ends in one of the fetch events. */
    record Fetch(NodeId asked, NodeId origin, BootId boot, long from, long to) implements ReceiveEffect {}

    /** Log that the frames of this start are accepted from the baseline on. */
    record Followed(NodeId node, BootId boot, long epoch, long baseline) implements ReceiveEffect {}

    /** Frames were found missing. */
    record Missing(NodeId origin, long from, long to) implements ReceiveEffect {}

    /** Add to a counter. */
    record Counted(BusCounter what, long more) implements ReceiveEffect {}
}
