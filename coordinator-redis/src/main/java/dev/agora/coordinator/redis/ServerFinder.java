package dev.agora.coordinator.redis;

import dev.agora.spi.CoordinatorContext;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import io.lettuce.core.api.StatefulRedisConnection;

/** Finds the server to link to, and watches whether it still is the one. Confined to the thread that keeps the link; each call may block. */
interface ServerFinder {
    /** The server to try now. */
    RedisServer candidate() throws InterruptedException;

    /** Turns to another candidate, or asks another for it, as the last one did not serve. */
    default void skip() {}

    /** How many candidates are tried before a pause. */
    default int attempts() {
        return 1;
    }

    /**
     * Looks whether a server is the right one, or still is.
     *
     * @param connection leads to it
     * @return what is wrong although it serves; empty when all is well
     * @throws CoordinatorException when it is not
     */
    String look(RedisServer server, StatefulRedisConnection<String, Payload> connection) throws InterruptedException;

    /** The finder for a mode. */
    static ServerFinder of(RedisSettings settings, RedisConnector connector, CoordinatorContext context) {
        return switch (settings.mode()) {
            case RedisSettings.Mode.Single() ->
                new SingleFinder(settings.servers().getFirst());
            case RedisSettings.Mode.Sentinel sentinel -> new SentinelFinder(settings.servers(), sentinel, connector);
            case RedisSettings.Mode.Cluster cluster -> new ClusterFinder(settings.servers(), cluster, context);
        };
    }
}
