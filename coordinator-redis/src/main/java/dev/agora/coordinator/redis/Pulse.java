package dev.agora.coordinator.redis;

import dev.agora.spi.Payload;
import dev.agora.spi.support.Failures;
import io.lettuce.core.RedisChannelHandler;
import io.lettuce.core.RedisConnectionStateListener;
import io.lettuce.core.api.StatefulRedisConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Checks by pings that a connection is alive. Anything that arrives counts as an answer. Pinged by the keeper, heard by
 * the client's thread.
 */
final class Pulse implements RedisConnectionStateListener {
    private final String name;
    private final StatefulRedisConnection<String, Payload> connection;
    private final Consumer<String> onLoss;
    private Future<String> pong = CompletableFuture.completedFuture("");
    private volatile long heardNanos;

    /** Tells {@code onLoss} why the connection, called {@code name} there, is of no more use; perhaps more than once. */
    Pulse(String name, StatefulRedisConnection<String, Payload> connection, Consumer<String> onLoss) {
        this.name = name;
        this.connection = connection;
        this.onLoss = onLoss;
        connection.addListener(this);
    }

    /** Something arrived. */
    void heard() {
        heardNanos = System.nanoTime();
    }

    /** Sends a ping; while one is under way, looks whether an answer is due for longer than {@code limit}. */
    void beat(Duration limit) {
        if (!connection.isOpen()) {
            onLoss.accept(name + " was closed");
        } else if (pong.isDone()) {
            heard();
            pong = connection.async().ping();
        } else if (System.nanoTime() - heardNanos > limit.toNanos()) {
            onLoss.accept("no answer for " + limit.toMillis() + " ms");
        }
    }

    /** Whether no ping is under way. */
    boolean isAnswered() {
        return pong.isDone();
    }

    @Override
    public void onRedisDisconnected(RedisChannelHandler<?, ?> closed) {
        onLoss.accept(name + " was closed");
    }

    @Override
    public void onRedisExceptionCaught(RedisChannelHandler<?, ?> failed, Throwable cause) {
        onLoss.accept(name + " failed: " + Failures.words(cause));
    }
}
