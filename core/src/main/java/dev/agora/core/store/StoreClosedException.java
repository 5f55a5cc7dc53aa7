package dev.agora.core.store;

import dev.agora.core.runtime.UnavailableException;

/**
 * The store was used after it was closed, because the node is stopping. What was asked for in the background is left to
 * the other nodes.
 */
public final class StoreClosedException extends UnavailableException {
    private static final long serialVersionUID = 1L;

    /** The store is closed. */
    public StoreClosedException() {
        super("the store is closed: this node stops");
    }
}
