package dev.agora.core.raft;

import dev.agora.core.model.DataId;

/**
 * The data directories that an operator took out of the cluster. Every leader must know them, so they are kept in the replicated state. Called on the
 * leader's raft lane; no method waits for another node.
 */
public interface Removals {
    /** Whether the cluster has noted that this directory was removed. */
    boolean contains(DataId directory);

    /** Begins to note it. That may fail: the caller repeats it until {@link #contains} is true. */
    void add(DataId directory);
}
