package dev.agora.coordinator.redis;

import dev.agora.coordinator.redis.RedisServer.Account;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.Payload;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.MaintNotificationsConfig;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.StaticCredentialsProvider;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.DefaultClientResources;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the connections of one coordinator and closes them; owns the client library and its threads. Connections never reconnect
 * by themselves, so that none does so unnoticed. Each opening, and each answer until a link stands, may take until the connect deadline.
 */
final class RedisConnector implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RedisConnector.class);
    private static final long GOODBYE_MILLIS = 300;
    private static final long SHUTDOWN_MILLIS = 1_000;
    private static final int THREADS = 2;
    private static final Duration HANDSHAKE_LIMIT = Duration.ofSeconds(5);

    private final RedisSettings settings;
    private final ConnectGate gate = new ConnectGate();
    private final ConnectionLimit limit;
    private final Set<StatefulConnection<?, ?>> open = ConcurrentHashMap.newKeySet();
    // Failed attempts: after each, the next address of the server's name is taken.
    private final Map<RedisServer, Integer> misses = new ConcurrentHashMap<>();
    private @Nullable RedisClient client; // has threads, so it is made by the first attempt

    RedisConnector(RedisSettings settings) {
        this.settings = settings;
        this.limit = new ConnectionLimit(settings.connections());
    }

    private RedisClient client() {
        if (client != null) {
            return client;
        }
        Duration connect = settings.times().connect();
        client = RedisClient.create(DefaultClientResources.builder()
                .ioThreadPoolSize(THREADS)
                .computationThreadPoolSize(THREADS)
                .addressResolverGroup(gate)
                .commandLatencyRecorder(CommandLatencyRecorder.disabled())
                .build());
        client.setOptions(ClientOptions.builder()
                .autoReconnect(false)
                .disconnectedBehavior(ClientOptions.DisconnectedBehavior.REJECT_COMMANDS)
                .maintNotificationsConfig(MaintNotificationsConfig.disabled())
                .timeoutOptions(TimeoutOptions.create()) // Else a ping would expire, and count as answered.
                .protocolVersion(settings.protocol())
                .socketOptions(SocketOptions.builder()
                        .connectTimeout(connect)
                        .keepAlive(true)
                        .tcpNoDelay(true)
                        .build())
                .sslOptions(tls(connect))
                .build());
        return client;
    }

    /** A server without TLS says nothing to a handshake; that is to be told before those who wait for a start lose patience. */
    private SslOptions tls(Duration connect) {
        SslOptions.Builder options = SslOptions.builder()
                .jdkSslProvider()
                .handshakeTimeout(connect.compareTo(HANDSHAKE_LIMIT) < 0 ? connect : HANDSHAKE_LIMIT);
        settings.tls().trust().ifPresent(options::trustManager);
        settings.tls().keys().ifPresent(options::keyManager);
        return options.build();
    }

    /** A connection that takes messages. */
    StatefulRedisPubSubConnection<String, Payload> subscribing(RedisServer server) throws InterruptedException {
        return opened(server, at -> client().connectPubSubAsync(PayloadCodec.CODEC, at));
    }

    /** A connection for all else; to a sentinel too, as the client's own for sentinels hides why it was refused. */
    StatefulRedisConnection<String, Payload> asking(RedisServer server) throws InterruptedException {
        return opened(server, at -> client().connectAsync(PayloadCodec.CODEC, at));
    }

    private <C extends StatefulConnection<?, ?>> C opened(
            RedisServer server, Function<RedisURI, CompletionStage<C>> connect) throws InterruptedException {
        int turn = misses.getOrDefault(server, 0);
        CompletableFuture<C> opening = limit.within(server, () -> gate.holding(turn, () -> connect.apply(uri(server))))
                .toCompletableFuture();
        long millis = settings.times().connect().toMillis();
        try {
            C connection = opening.get(millis, TimeUnit.MILLISECONDS);
            open.add(connection);
            return connection;
        } catch (ExecutionException e) {
            throw missed(server, RedisErrors.connecting(e, server));
        } catch (TimeoutException e) {
            var _ = opening.thenCompose(StatefulConnection::closeAsync); // should it succeed all the same
            var late = new RedisCommandTimeoutException("no answer within " + millis + " ms");
            throw missed(server, RedisErrors.connecting(late, server));
        }
    }

    /** Turns to the name's next address, or to its first where the settings are at fault. Returns the failure. */
    CoordinatorException missed(RedisServer server, CoordinatorException failure) {
        misses.put(server, failure.kind() == CoordinatorException.Kind.CONFIG ? 0 : misses.getOrDefault(server, 0) + 1);
        return failure;
    }

    RedisURI uri(RedisServer server) {
        RedisURI uri = RedisURI.builder()
                .withHost(server.host())
                .withPort(server.port())
                .withSsl(server.tls())
                .withTimeout(settings.times().connect())
                .build();
        Account account = server.account();
        if (!account.equals(Account.NONE)) {
            // Known at once: others are fetched on another thread, where the reason of a refusal may be lost to the
            // closing that follows.
            uri.setCredentialsProvider(new StaticCredentialsProvider(
                    account.username().orElse(null), account.secret().orElse("").toCharArray()));
        }
        return uri;
    }

    /** Closes all connections. */
    void hangUp() {
        open.forEach(this::hangUp);
    }

    /** Closes a connection, unless that was done before, and waits a moment for it. */
    void hangUp(StatefulConnection<?, ?> connection) {
        if (open.remove(connection)) {
            connection
                    .closeAsync()
                    .completeOnTimeout(null, GOODBYE_MILLIS, TimeUnit.MILLISECONDS)
                    .exceptionally(failure -> null) // what fails to close is ended with the client
                    .join();
        }
    }

    /** Closes every connection and ends the threads; bounded. */
    @Override
    public void close() {
        if (client == null) {
            return;
        }
        client.shutdownAsync(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)
                .orTimeout(SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    LOG.warn("the connections to Redis were not closed in time", failure);
                    return null;
                })
                .join();
        if (!client.getResources()
                .shutdown(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(SHUTDOWN_MILLIS)) {
            LOG.warn("the threads of the Redis client did not end in time");
        }
    }
}
