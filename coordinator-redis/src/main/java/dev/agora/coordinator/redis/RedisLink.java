package dev.agora.coordinator.redis;

import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.support.Failures;
import dev.agora.spi.support.Inboxes;
import dev.agora.spi.support.Link;
import dev.agora.spi.support.Window;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisException;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The two connections to one server: one subscribed to the topic, one that publishes. It is used until the first of them is lost or silent. */
final class RedisLink implements Link {
    private final RedisDialler dialler;
    private final RedisServer server;
    private final boolean canAskRight; // whether a new link learns of the right to publish without publishing
    private final StatefulRedisConnection<String, Payload> publishing;
    private final BlockingQueue<String> loss = new ArrayBlockingQueue<>(1); // the first reason counts
    private final Pulse publishingPulse;
    private final Pulse subscribingPulse;
    private volatile @Nullable CoordinatorException refusal; // of publishing, published to who keeps the link
    private volatile long refusedNanos; // likewise
    private volatile double reached = Double.NaN; // by the last payload, published to who asks for readings

    /** Subscribes to the topic; returns when the server has confirmed it. */
    RedisLink(
            RedisDialler dialler,
            RedisServer server,
            boolean canAskRight,
            StatefulRedisConnection<String, Payload> publishing,
            StatefulRedisPubSubConnection<String, Payload> subscribing,
            Inboxes arriving) {
        this.dialler = dialler;
        this.server = server;
        this.canAskRight = canAskRight;
        this.publishing = publishing;
        this.publishingPulse = new Pulse("the publishing connection", publishing, loss::offer);
        this.subscribingPulse = new Pulse("the subscribed connection", subscribing, loss::offer);
        subscribing.addListener(new RedisPubSubAdapter<>() {
            @Override
            public void message(String channel, Payload payload) {
                subscribingPulse.heard();
                arriving.offer(payload);
            }

            @Override
            public void unsubscribed(String channel, long count) {
                loss.offer("the server ended the subscription");
            }
        });
        subscribing.sync().subscribe(dialler.topic());
        publishing.setTimeout(dialler.times().ping()); // No question may hold up the pings for longer.
    }

    @Override
    public void send(Window.Place sent) {
        publishing.async().publish(dialler.topic(), sent.payload()).whenComplete((receivers, failure) -> {
            publishingPulse.heard();
            if (failure == null) {
                refusal = null;
                reached = receivers.doubleValue();
                sent.taken();
                return;
            }
            CoordinatorException told = RedisErrors.publishing(failure, dialler.topic(), server);
            if (Failures.cause(failure, RedisCommandExecutionException.class).isPresent()) {
                refusedNanos = System.nanoTime();
                refusal = told;
            }
            sent.refused(told);
        });
    }

    /** Pings both connections, waits, and looks whether they live and whether the server is the right one still. */
    @Override
    public String tend() throws InterruptedException {
        publishingPulse.beat(dialler.times().silence());
        subscribingPulse.beat(dialler.times().silence());
        String lost = loss.poll(dialler.times().ping().toMillis(), TimeUnit.MILLISECONDS);
        if (lost != null) {
            throw lost(lost);
        }
        CoordinatorException refused = refusal;
        if (canAskRight
                && refused != null
                && System.nanoTime() - refusedNanos > dialler.times().connect().toNanos()) {
            // Nothing was published since, so only a new link shows whether the server still refuses.
            throw refused;
        }
        return Stream.of(look(), refused == null ? "" : refused.getMessage())
                .filter(trouble -> !trouble.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** What is wrong with the server. Of one that owes an answer or is late with it, the pings tell. */
    private String look() throws InterruptedException {
        boolean mayAsk = publishingPulse.isAnswered() && subscribingPulse.isAnswered();
        try {
            return mayAsk ? dialler.finder().look(server, publishing) : "";
        } catch (RedisCommandTimeoutException late) {
            return "";
        } catch (RedisException e) {
            throw lost(Failures.words(e));
        }
    }

    /** This node is one of the subscribers. A node of a Redis Cluster counts only those that are connected to it. */
    @Override
    public List<Reading> readings() {
        return List.of(Reading.gauge("reached_subscribers", reached));
    }

    private CoordinatorException lost(String reason) {
        return CoordinatorException.passing(
                "LINK_LOST", "the link to Redis at " + server.shown() + " was lost: " + reason);
    }

    @Override
    public void close() {
        dialler.connector().hangUp();
    }
}
