package dev.agora.coordinator.redis;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import io.lettuce.core.api.StatefulRedisConnection;
import java.time.Duration;

/**
 * The server at the given address, unless it is a replica. A replica takes a PUBLISH and does not pass it to its primary, so
 * nodes that stay with a former primary after a fail-over would be heard by nobody else.
 *
 * @param patience how long the server's answer about its role is waited for
 */
record SingleFinder(RedisServer candidate, Duration patience) implements ServerFinder {
    @Override
    public String look(RedisServer server, StatefulRedisConnection<String, Payload> connection) {
        Hello hello = Hello.within(patience, connection);
        if (hello.isReplica() && !hello.mode().equals("cluster")) {
            throw CoordinatorException.passing(
                    "NOT_PRIMARY",
                    "Redis at " + server.shown() + " is a replica, which passes no message to its primary; tried again."
                            + " Give the address of the primary, or choose the type RedisSentinel");
        }
        return "";
    }
}
