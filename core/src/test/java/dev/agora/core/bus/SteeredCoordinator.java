package dev.agora.core.bus;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorException;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.MessageHandler;
import dev.agora.spi.Payload;
import dev.agora.spi.Reading;
import dev.agora.spi.Subscription;
import dev.agora.spi.tck.fault.Forwarding;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** A coordinator whose publishing a test can break in the ways that it does not notice itself. Safe for all threads. */
final class SteeredCoordinator extends Forwarding {
    /** What becomes of a payload. */
    enum Fault {
        NONE,
        /** Taken and lost. */
        SWALLOW,
        /** Taken and lost, and its health says that it is not up. */
        DEGRADE,
        /** Not answered until the test completes {@code stalled}. */
        STALL,
        /** Its stage is cancelled, as a client does that closes. */
        CANCEL,
        /** Refused with words. */
        REFUSE,
        /** The plug-in throws, also when it is asked how it is. */
        THROW
    }

    static final String REFUSAL = "user 'agora' may not publish on stwt.agora; grant it";

    volatile Fault fault = Fault.NONE;
    volatile CompletableFuture<Void> stalled = new CompletableFuture<>();
    volatile Supplier<String> remark = () -> "";
    volatile Supplier<List<Reading>> readings = List::of;

    /** Who subscribed last; a test may hand it what no backend would carry. */
    volatile MessageHandler subscriber = _ -> {};

    SteeredCoordinator(Coordinator sound) {
        super(sound);
    }

    @Override
    public Subscription subscribe(MessageHandler handler) {
        subscriber = handler;
        return sound.subscribe(handler);
    }

    @Override
    public CompletionStage<Void> publish(Payload payload) {
        return switch (fault) {
            case NONE -> sound.publish(payload);
            case SWALLOW, DEGRADE -> CompletableFuture.completedStage(null);
            case STALL -> stalled;
            case CANCEL -> CompletableFuture.failedFuture(new CancellationException());
            case REFUSE ->
                CompletableFuture.failedStage(
                        new CoordinatorException(CoordinatorException.Kind.TRANSIENT, "NO_RIGHT", REFUSAL));
            case THROW -> throw new IllegalStateException("a fault of the plug-in");
        };
    }

    @Override
    public CoordinatorHealth health() {
        if (fault == Fault.THROW) {
            throw new IllegalStateException("a fault of the plug-in");
        }
        return fault == Fault.DEGRADE
                ? new CoordinatorHealth.Degraded("it has no peer", Instant.EPOCH)
                : sound.health();
    }

    @Override
    public String remark() {
        return remark.get();
    }

    @Override
    public List<Reading> readings() {
        return readings.get();
    }
}
