package dev.agora.core.bus;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.Subscription;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinator of type {@code Default}, which wraps the peer-to-peer coordinator. If that can never start, as on a
 * platform without its native library, the node runs without a backend and the health names the remedy. Safe for all
 * threads.
 */
final class DefaultCoordinator implements Coordinator {
    private static final Logger log = LoggerFactory.getLogger(DefaultCoordinator.class);

    private final InstantSource clock;
    /** Published to all threads; replaced once, by start. */
    private volatile Coordinator delegate;

    DefaultCoordinator(Coordinator delegate, InstantSource clock) {
        this.delegate = delegate;
        this.clock = clock;
    }

    @Override
    public void start() {
        try {
            delegate.start();
        } catch (CoordinatorException failure) {
            if (failure.kind() != CoordinatorException.Kind.CONFIG) {
                throw failure;
            }
            log.warn(
                    "the default coordinator does not start; events travel by node RPC alone: {}",
                    failure.getMessage());
            delegate.close();
            delegate = new AbsentCoordinator(failure.code() + ": " + failure.getMessage(), clock.instant());
        }
    }

    @Override
    public CompletionStage<Void> publish(Payload payload) {
        return delegate.publish(payload);
    }

    @Override
    public Subscription subscribe(MessageHandler handler) {
        return delegate.subscribe(handler);
    }

    @Override
    public CoordinatorCapabilities capabilities() {
        return delegate.capabilities();
    }

    @Override
    public CoordinatorHealth health() {
        return delegate.health();
    }

    @Override
    public String remark() {
        return delegate.remark();
    }

    @Override
    public List<Reading> readings() {
        return delegate.readings();
    }

    @Override
    public void close() {
        delegate.close();
    }
}
