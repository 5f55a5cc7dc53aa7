package dev.agora.core.bus.engine;

import dev.agora.core.event.EventBatch;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;

/**
 * A received frame whose seal was verified. It keeps the sealed bytes for peers that missed the frame; they are shared
 * and must not be changed.
 */
@SuppressWarnings("ArrayRecordComponent")
public record Frame(NodeId origin, BootId boot, EventBatch batch, byte[] sealed) {
    /** The sequence number that its origin gave it. */
    public long sequence() {
        return batch.sequence();
    }
}
