package dev.agora.core.node;

import java.util.Optional;

/** A node that runs in this process. Safe for all threads. */
public interface RunningNode extends AutoCloseable {
    /** Returns when the node has stopped, by {@link #close()} or by itself. */
    void awaitStop() throws InterruptedException;

    /** Why the node stopped by itself; empty when it was told to. */
    default Optional<String> failure() {
        return Optional.empty();
    }

    /** Whether that is because it was removed from its cluster, so that another start would not help. */
    default boolean isRemoved() {
        return false;
    }

    /** Whether the node asked to be started again, in the same process, after it has stopped. */
    default boolean isToStartAgain() {
        return false;
    }

    /** Stops the node. Idempotent. */
    @Override
    void close();
}
