package dev.agora.coordinator.redis;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import dev.agora.spi.support.Dialler;
import dev.agora.spi.support.Failures;
import dev.agora.spi.support.Inboxes;
import dev.agora.spi.support.Link;
import dev.agora.spi.support.Window;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulRedisConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Opens links for one coordinator: both connections, the check of the server, the subscription.
 *
 * @param topic the channel that all nodes share
 * @param times deadlines
 * @param connector opens the connections
 * @param finder names the servers
 */
record RedisDialler(String topic, RedisSettings.Times times, RedisConnector connector, ServerFinder finder)
        implements Dialler {
    @Override
    public Duration patience() {
        return times.start();
    }

    @Override
    public Link dial(Inboxes arriving, Window underWay) throws InterruptedException {
        connector.hangUp(); // An attempt may have ended in another exception.
        List<CoordinatorException> failures = new ArrayList<>();
        do {
            try {
                return open(finder.candidate(), arriving);
            } catch (CoordinatorException e) {
                failures.add(e);
                connector.hangUp();
                finder.skip();
            }
        } while (failures.size() < finder.attempts());
        throw Failures.ofAll(failures);
    }

    private Link open(RedisServer server, Inboxes arriving) throws InterruptedException {
        StatefulRedisConnection<String, Payload> publishing = connector.asking(server);
        var subscribing = connector.subscribing(server);
        try {
            if (Hello.of(publishing).mode().equals("sentinel")) {
                throw CoordinatorException.config(
                        "WRONG_KIND_OF_SERVER",
                        "Redis at " + server.shown()
                                + " is a sentinel; choose the type RedisSentinel, or mend the port");
            }
            finder.look(server, publishing);
            boolean canAskRight = PublishRight.confirm(publishing, topic);
            return new RedisLink(this, server, canAskRight, publishing, subscribing, arriving);
        } catch (RedisException e) {
            throw connector.missed(server, RedisErrors.subscribing(e, topic, server));
        } catch (CoordinatorException e) {
            throw connector.missed(server, e);
        }
    }

    @Override
    public void close() {
        connector.close();
    }
}
