package dev.agora.core.bus;

import dev.agora.core.bus.engine.BusBounds;
import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.bus.engine.Frame;
import dev.agora.core.bus.engine.PeerView;
import dev.agora.core.bus.engine.ReceiveEffect;
import dev.agora.core.bus.engine.ReceiveEvent;
import dev.agora.core.bus.engine.ReceivingEngine;
import dev.agora.core.crypto.DatagramSealer.Opened;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.event.EventBatch;
import dev.agora.core.event.EventCodec;
import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.UncaughtFailures;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens received payloads, passes them to the {@link ReceivingEngine}, and carries out its effects. Confined to the bus
 * lane.
 */
final class Receiver {
    private static final Logger log = LoggerFactory.getLogger(Receiver.class);

    private final BusParts parts;
    private final List<BusListener> listeners;
    private final NodeCalls calls;
    private final ReceivingEngine engine;
    private final Repeats twins = new Repeats(Duration.ofMinutes(1));

    Receiver(BusParts parts, List<BusListener> listeners, NodeCalls calls) {
        this.parts = parts;
        this.listeners = listeners;
        this.calls = calls;
        this.engine = new ReceivingEngine(
                parts.settings().heartbeat().toNanos(),
                BusBounds.STANDARD,
                parts.sources().random());
    }

    /** Takes a payload of the topic. */
    void payload(byte[] payload) {
        unseal(payload).ifPresent(opened -> {
            if (opened.origin().equals(parts.settings().node())) {
                noteOwn(opened.boot());
            } else {
                decode(opened, payload).ifPresent(frame -> step(new ReceiveEvent.Came(frame)));
            }
        });
    }

    /** Opens a sealed frame; empty and counted when it is refused. */
    Optional<Frame> open(byte[] payload) {
        return unseal(payload).flatMap(opened -> decode(opened, payload));
    }

    private Optional<Opened> unseal(byte[] payload) {
        parts.lane().requireOwner();
        return parts.sealer().open(payload).or(this::refused);
    }

    private Optional<Frame> decode(Opened opened, byte[] payload) {
        return EventCodec.decode(opened.plaintext())
                .map(batch -> new Frame(opened.origin(), opened.boot(), batch, payload))
                .or(this::refused);
    }

    private <T> Optional<T> refused() {
        parts.counters().count(BusCounter.REFUSED);
        return Optional.empty();
    }

    /** Gives an event to the engine and does what follows. */
    void step(ReceiveEvent event) {
        parts.lane().requireOwner();
        parts.ticks().stir();
        engine.step(event, parts.nanos()).forEach(this::performGuarded);
    }

    /** Lets time pass for a node that has published up to {@code position}. Returns how long the next tick may wait. */
    Duration tick(long position) {
        engine.step(new ReceiveEvent.Tick(position), parts.nanos()).forEach(this::performGuarded);
        return Duration.ofNanos(engine.restNanos());
    }

    List<byte[]> ring(NodeId origin, BootId boot, long from, long to, long maxBytes) {
        return engine.rings().range(origin, boot, from, to, maxBytes);
    }

    long epochBeside(NodeId node, BootId boot) {
        return engine.epochBeside(node, boot);
    }

    List<PeerView> views() {
        return engine.views();
    }

    /** One effect that fails must not take the others along: the engine holds them for done. */
    private void performGuarded(ReceiveEffect effect) {
        try {
            perform(effect);
        } catch (RuntimeException | Error fault) {
            log.error("bus: {} failed", effect, fault);
        }
    }

    private void perform(ReceiveEffect effect) {
        switch (effect) {
            case ReceiveEffect.Deliver deliver -> deliver(deliver.origin(), deliver.batch());
            case ReceiveEffect.Resync resync -> {
                parts.counters().count(BusCounter.RESYNCS);
                if (resync.origin().equals(parts.settings().node())) {
                    log.info("bus: this node reads its own state again: {}", resync.reason());
                } else {
                    log.info("bus: resync with node {}: {}", resync.origin(), resync.reason());
                }
                tell("a resync", resync.origin(), to -> to.resync(resync.origin(), resync.reason()));
            }
            case ReceiveEffect.Reread reread -> {
                parts.counters().count(BusCounter.REREADS);
                tell("a re-read", parts.settings().node(), to -> to.reread(reread.origins()));
            }
            case ReceiveEffect.Hello hello -> calls.hello(hello);
            case ReceiveEffect.Fetch fetch -> calls.fetch(fetch);
            case ReceiveEffect.Followed followed ->
                log.info(
                        "bus: node {} boot {} epoch {} is followed from frame {}",
                        followed.node(),
                        followed.boot(),
                        followed.epoch(),
                        followed.baseline() + 1);
            case ReceiveEffect.Missing missing -> {
                parts.counters().count(BusCounter.GAPS);
                log.debug(
                        "bus: frames {} to {} of node {} are missing", missing.from(), missing.to(), missing.origin());
            }
            case ReceiveEffect.Counted counted -> parts.counters().count(counted.what(), counted.more());
        }
    }

    /** Every listener hears an event before any hears the next one. */
    private void deliver(NodeId origin, EventBatch batch) {
        EventPlace place = new EventPlace(origin, batch.sequence(), batch.publishedMillis());
        List<BusListener> present = List.copyOf(listeners);
        for (ClusterEvent event : batch.events()) {
            for (int index = 0; index < present.size(); index++) {
                tell(present.get(index), place, event);
            }
        }
        parts.counters().count(BusCounter.DELIVERED, batch.events().size());
    }

    private static void tell(BusListener listener, EventPlace place, ClusterEvent event) {
        try {
            listener.event(place, event);
        } catch (RuntimeException | Error failure) {
            UncaughtFailures.report(
                    "the bus at event " + event.getClass().getSimpleName() + " of node " + place.origin(), failure);
        }
    }

    private void tell(String what, NodeId origin, Consumer<BusListener> call) {
        for (BusListener listener : listeners) {
            try {
                call.accept(listener);
            } catch (RuntimeException | Error failure) {
                UncaughtFailures.report("the bus at " + what + " of node " + origin, failure);
            }
        }
    }

    /** Some brokers send a node its own frames back. */
    private void noteOwn(BootId boot) {
        if (boot.equals(parts.settings().boot())) {
            return;
        }
        parts.counters().count(BusCounter.UNPROVEN);
        if (twins.next() > 0) {
            log.error(
                    "bus: a frame of node {} with another boot id {} came: it is a replay of an earlier start; or two nodes run with "
                            + "one node id: give one of them another cluster.node-id; or a cluster with the same key shares the "
                            + "broker: give it a key of its own",
                    parts.settings().node(),
                    boot);
        }
    }
}
