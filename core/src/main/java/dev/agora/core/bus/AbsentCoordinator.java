package dev.agora.core.bus;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorCapabilities;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.Payload;
import dev.agora.spi.Subscription;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Stands in when there is no backend: refuses every payload with the reason, so events travel by node RPC alone.
 * Immutable.
 */
record AbsentCoordinator(String reason, Instant since) implements Coordinator {
    @Override
    public void start() {}

    @Override
    public CompletionStage<Void> publish(Payload payload) {
        return CompletableFuture.failedStage(
                new CoordinatorException(CoordinatorException.Kind.TRANSIENT, "NO_COORDINATOR", reason));
    }

    @Override
    public Subscription subscribe(MessageHandler handler) {
        return () -> {};
    }

    @Override
    public CoordinatorCapabilities capabilities() {
        return CoordinatorCapabilities.atMostOnce();
    }

    @Override
    public CoordinatorHealth health() {
        return new CoordinatorHealth.Degraded(reason, since);
    }

    @Override
    public void close() {}
}
