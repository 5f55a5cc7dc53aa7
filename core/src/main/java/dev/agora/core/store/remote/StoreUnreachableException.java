package dev.agora.core.store.remote;

import dev.agora.core.runtime.UnavailableException;

/** No replica answers a node that has none of its own. What was asked for may be asked for again. */
public final class StoreUnreachableException extends UnavailableException {
    private static final long serialVersionUID = 1L;

    /** Says what was tried. */
    public StoreUnreachableException(String message) {
        super(message);
    }
}
