package dev.agora.core.bus;

import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.bus.engine.ReceiveEvent;
import dev.agora.core.crypto.DatagramSealer;
import dev.agora.core.event.ClusterEvent;
import dev.agora.core.membership.Membership;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Poll;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Sources;
import dev.agora.spi.Coordinator;
import dev.agora.spi.CoordinatorHealth;
import dev.agora.spi.EventReporter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes this node's events to the cluster and delivers the other nodes' events to listeners. The state is confined
 * to the bus lane; other threads enqueue their work, or run it themselves while the lane is idle. A node that has
 * published tells each peer its position within a heartbeat. While the coordinator is not up, or a publish failed or
 * was slow, peers are told at once and fetch the frames. So is a peer whose own coordinator is faulty. At most 16 384
 * received payloads or 64 MiB wait; more are dropped, counted, and fetched later. Safe for all threads.
 */
public final class ClusterBus implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ClusterBus.class);
    private static final int MAX_INBOX_FRAMES = 16_384;
    private static final long MAX_INBOX_BYTES = 64L << 20;
    private static final int TICKS_PER_HEARTBEAT = 8;
    private static final long SETTLE_LIMIT_SECONDS = 20;

    private final Lane lane = new Lane("bus");
    private final BusParts parts;
    private final List<BusListener> listeners = new CopyOnWriteArrayList<>();
    private final Epoch epoch;
    private final Publisher publisher;
    private final NodeCalls calls;
    private final Receiver receiver;
    private final Backends backends;
    private final BusWatch watch;
    private final Repeats drops = new Repeats(Duration.ofMinutes(1));
    private final AtomicBoolean settled = new AtomicBoolean();
    private final AtomicBoolean closed = new AtomicBoolean();

    /** A bus without a coordinator yet; registers its node calls, so it must be made before the node RPC server starts. */
    public ClusterBus(
            BusSettings settings,
            DatagramSealer sealer,
            Membership membership,
            NodeRpc rpc,
            Sources sources,
            EpochStore epochs) {
        Poll ticks = new Poll(lane, settings.heartbeat().dividedBy(TICKS_PER_HEARTBEAT), this::tick);
        this.parts = new BusParts(settings, lane, ticks, sealer, membership, sources, new BusCounters());
        this.epoch = new Epoch(lane, epochs);
        Inbox inbox =
                new Inbox(lane, MAX_INBOX_FRAMES, MAX_INBOX_BYTES, this::received, this::dropped, parts.counters());
        this.backends = new Backends(inbox::offer, this::describe);
        this.publisher = new Publisher(parts, backends::targets, epoch, this::publishFailed, this::sent);
        this.calls = new NodeCalls(parts, rpc, publisher, epoch, this::isUp, listeners);
        this.receiver = calls.receiver();
        this.watch = new BusWatch(parts, backends, receiver, publisher::last);
        ticks.start();
    }

    private Duration tick() {
        Duration rest = receiver.tick(publisher.last());
        watch.ticked(rest.isZero());
        return rest;
    }

    /**
     * Starts a coordinator, subscribes, and publishes through it from now on; the one before is closed. The first call settles the epoch of
     * this start before. Blocks as long as the coordinator's start does, and up to a heartbeat for the epoch. For one thread at a time.
     *
     * @param type its {@code @type}, for people
     * @throws dev.agora.spi.CoordinatorException when it cannot be started; the one before stays in use
     * @throws IllegalStateException when the epoch cannot be stored; the message says where
     */
    public void use(String type, Coordinator coordinator) {
        if (!settled.get()) {
            settleEpoch();
            settled.set(true);
        }
        backends.use(type, coordinator);
    }

    /** The open coordinators, for the steps of a live switch. */
    public Backends backends() {
        return backends;
    }

    /**
     * Tells all other nodes; never blocks. What is published before the first {@link #use} waits, up to the bound of the events that wait, until
     * that has settled the epoch; what goes out before its coordinator is open peers fetch by node calls.
     */
    public void publish(ClusterEvent event) {
        publisher.publish(event);
    }

    /** The same for events that come in crowds: the first one goes at once, and those of the next 10 ms share one frame. Each frame wakes every node. */
    public void publishSoon(ClusterEvent event) {
        publisher.publishSoon(event);
    }

    /** Says that this node may owe an event that it cannot name: all other nodes resync. Never blocks. */
    public void omitEvent() {
        publisher.omit();
    }

    /** Adds a listener; to be called before {@link #use}. */
    public void listen(BusListener listener) {
        listeners.add(listener);
    }

    /** This node's own store may have changed untold, by an installed snapshot for instance: listeners resync. */
    public void truthReplaced(String why) {
        lane.execute(() ->
                receiver.step(new ReceiveEvent.TruthReplaced(parts.settings().node(), why)));
    }

    /** The coordinator's state, readings and remark. */
    public BusHealth health() {
        return backends.health();
    }

    /** How each other node is heard, in ascending order of node id; at most half a heartbeat old. */
    public List<PeerHealth> peers() {
        return watch.peers();
    }

    /** What has kept this node from hearing live nodes well for some time, with the remedy; empty when nothing has. */
    public Optional<String> peerFault() {
        return watch.peerFault();
    }

    /** What the bus has counted since its start. */
    public BusCounters counters() {
        return parts.counters();
    }

    /** Where a coordinator of this bus reports to. */
    public EventReporter reporter() {
        return new EventReporter() {
            @Override
            public void possibleGap(String reason) {
                parts.counters().count(BusCounter.POSSIBLE_GAPS);
                log.info("bus: frames may have been missed: {}", reason);
                lane.execute(() -> receiver.step(new ReceiveEvent.MaybeMissed()));
            }

            @Override
            public void healthChanged(CoordinatorHealth health) {
                watch.describe();
            }

            @Override
            public void handlerFailed(Throwable failure) {
                log.error("bus: taking a payload failed", failure);
            }
        };
    }

    private void settleEpoch() {
        CompletableFuture<Void> stored = calls.epochReported()
                .thenCompose(reported -> CompletableFuture.runAsync(() -> epoch.settle(reported), lane::execute));
        try {
            stored.orTimeout(SETTLE_LIMIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException failure) {
            Throwable cause = Causes.unwrapped(failure);
            throw new IllegalStateException(
                    "the bus cannot start without an epoch: " + cause.getMessage()
                            + "; make the data directory writable",
                    cause);
        }
        lane.execute(publisher::flush);
    }

    private void received(byte[] payload) {
        receiver.payload(payload);
    }

    /** Runs behind what waited when the first payload was dropped: finds out by the peers' positions which frames these were. */
    private void dropped() {
        if (drops.next() > 0) {
            log.warn(
                    "bus: payloads of coordinator {} were dropped, {} since the start, because more than {} of them or {} MiB waited to be taken in; the frames"
                            + " are fetched from the other nodes. If this goes on, the node is too slow for what comes, or somebody floods the topic",
                    backends.primary().type(),
                    counters().of(BusCounter.DROPPED),
                    MAX_INBOX_FRAMES,
                    MAX_INBOX_BYTES >> 20);
        }
        receiver.step(new ReceiveEvent.MaybeMissed());
    }

    private boolean isUp() {
        return backends.primary().health() instanceof CoordinatorHealth.Up;
    }

    private void describe() {
        watch.describe();
    }

    private void sent() {
        calls.planTellDeaf();
    }

    private void publishFailed() {
        parts.ticks().stir(); // A number may have been left out.
        calls.planTell();
    }

    /** Closes the coordinators and ends the lane; idempotent. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            backends.close();
            watch.close();
            lane.close();
        }
    }
}
