package dev.agora.coordinator.redis;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import io.lettuce.core.api.StatefulRedisConnection;

/**
 * The server at the given address, unless it is a replica. A replica takes a PUBLISH and does not pass it to its primary, so
 * nodes that stay with a former primary after a fail-over would be heard by nobody else.
 */
record SingleFinder(RedisServer candidate) implements ServerFinder {
    @Override
    public String look(RedisServer server, StatefulRedisConnection<String, Payload> connection) {
        Hello hello = Hello.of(connection);
        if (hello.isReplica() && !hello.mode().equals("cluster")) {
            throw CoordinatorException.passing(
                    "NOT_PRIMARY",
                    "Redis at " + server.shown() + " is a replica, which passes no message to its primary; tried again."
                            + " Give the address of the primary, or choose the type RedisSentinel");
        }
        return "";
    }
}
