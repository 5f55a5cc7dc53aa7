package dev.agora.spi.support;

import java.time.Duration;

/**
 * Opens {@link Link}s to a backend. A plug-in implements it for a {@link LinkedCoordinator}.
 *
 * @since 1.2
 */
@FunctionalInterface
public interface Dialler {
    /**
     * Connects, subscribes to the topic, and returns when the backend has confirmed both. Called by one thread at a time, which is interrupted when
     * the coordinator is closed. Leaves nothing open when it fails.
     *
     * @param arriving takes what arrives, from whichever thread
     * @param underWay the payloads that {@link Link#send} was given and that are not answered for yet
     * @throws Exception when no link came about. A {@link dev.agora.spi.CoordinatorException} of kind CONFIG fails a start; after one of kind PERMANENT it is not
     *     called again; after all others it is, for ever
     */
    Link dial(Inboxes arriving, Window underWay) throws Exception;

    /** How long a start waits for the first link before it goes on without one. */
    default Duration patience() {
        return Duration.ofSeconds(30);
    }

    /** Ends a {@link #dial} that is under way, for clients that an interrupt does not stop. From any thread. */
    default void abort() {}

    /** Gives back what all links shared, such as the client's threads, once the last link is closed; may be called twice. */
    default void close() {}
}
