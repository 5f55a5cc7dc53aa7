package dev.agora.core.bus;

import dev.agora.core.event.ClusterEvent;
import dev.agora.core.model.NodeId;
import java.util.SortedSet;

/**
 * Receives the events that other nodes published. Calls come one at a time on the bus lane, which a coordinator's
 * thread may run too. A listener must not block.
 */
public interface BusListener {
    /** An event of another node, exactly once and in that node's order. */
    void event(EventPlace place, ClusterEvent event);

    /** Events of that node may be lost: drop what may be stale. Called before its next event; what is costly belongs to {@link #reread}. */
    void resync(NodeId origin, String reason);

    /**
     * Compare your truth now: once for all Resyncs since the call before, after a random pause of at most 1.5 heartbeats.
     *
     * @param origins nodes whose events may be lost; this node's own id when its store was replaced
     */
    default void reread(SortedSet<NodeId> origins) {}
}
