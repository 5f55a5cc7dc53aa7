package dev.agora.spi.tck.mutation;

import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.Payload;
import dev.agora.spi.tck.fault.Forwarding;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** What a client library does by itself, unless its plug-in takes care. */
final class ClientFaults {
    private ClientFaults() {}

    static List<Fault> all() {
        Map<Integer, Coordinator> byName = new ConcurrentHashMap<>();
        return List.of(
                Fault.inContext(
                        "names its client by the node's id",
                        "aSecondInstanceOfANodeTakesNothingFromTheFirst",
                        (context, maker) -> {
                            Coordinator made = maker.apply(context);
                            Optional.ofNullable(byName.put(context.nodeId(), made))
                                    .ifPresent(Coordinator::close);
                            return made;
                        }),
                Fault.of(
                        "leaves a refused client open",
                        "refusedAndLostLinksLeaveNoThreadAndNoConnection",
                        LifeFaults::leakingUnlessUp),
                Fault.of(
                        "waits for the answer to its goodbye",
                        "closingIsQuickWhileTheServerIsFrozen",
                        ClientFaults::sayingGoodbye),
                Fault.of(
                        "waits for room before it refuses",
                        "aFrozenServerBlocksNoPublisher",
                        ClientFaults::waitingForRoom),
                Fault.of(
                        "looks at its link without a pause",
                        "anIdleCoordinatorKeepsNoThreadBusy",
                        ClientFaults::spinning));
    }

    private static Coordinator sayingGoodbye(Coordinator sound) {
        AtomicBoolean isOpen = new AtomicBoolean(true);
        return new Forwarding(sound) {
            @Override
            public void close() {
                if (isOpen.getAndSet(false) && !(health() instanceof CoordinatorHealth.Up)) {
                    LifeFaults.park(Duration.ofSeconds(6));
                }
                super.close();
            }
        };
    }

    private static Coordinator waitingForRoom(Coordinator sound) {
        return new Forwarding(sound) {
            @Override
            public CompletionStage<Void> publish(Payload payload) {
                CompletionStage<Void> stage = super.publish(payload);
                if (stage.toCompletableFuture().isCompletedExceptionally()) {
                    LifeFaults.park(Duration.ofMillis(60));
                }
                return stage;
            }
        };
    }

    private static Coordinator spinning(Coordinator sound) {
        Thread link = Thread.ofPlatform().daemon().name("spinning").start(() -> {
            while (!Thread.interrupted()) {
                Thread.onSpinWait();
            }
        });
        return new Forwarding(sound) {
            @Override
            public void close() {
                link.interrupt();
                super.close();
            }
        };
    }
}
