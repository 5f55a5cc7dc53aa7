package dev.agora.core.gossip;

import com.google.protobuf.ByteString;
import dev.agora.core.crypto.DatagramSealer;
import dev.agora.core.gossip.engine.Effects;
import dev.agora.core.gossip.engine.GossipCodec;
import dev.agora.core.gossip.engine.GossipConfig;
import dev.agora.core.gossip.engine.GossipEngine;
import dev.agora.core.gossip.engine.GossipEvent;
import dev.agora.core.gossip.engine.Packet;
import dev.agora.core.gossip.engine.PeerChange;
import dev.agora.core.gossip.engine.PeerFact;
import dev.agora.core.gossip.engine.PeerStart;
import dev.agora.core.gossip.engine.Silence;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Poll;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import io.netty.channel.socket.DatagramPacket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Drives the gossip engine over one UDP socket; owns the lane {@code gossip}. Safe for all threads; never blocks but in start and close. */
public final class UdpGossip implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(UdpGossip.class);
    /** Most received packets that wait for the lane. */
    private static final int MAX_WAITING = 8192;

    private static final long FAREWELL_SECONDS = 2;
    /** People read them; conviction does not wait for them. */
    private static final double TICKS_BETWEEN_SILENCES = 4.5;

    private final Ticker ticker;
    private final DatagramSealer sealer;
    private final GossipListener listener;
    private final Lane lane = new Lane("gossip");
    private final AddressBook addresses;
    private final ForeignDatagrams foreign = new ForeignDatagrams();
    private final Loneliness loneliness;
    private final Pauses pauses;
    private final OneWayLinks links;
    private final UdpSocket socket;
    private final SeedResolver seeds;
    private final GossipEngine engine;
    private final Poll ticks;
    private final long betweenSilencesNanos;
    private final AtomicInteger waiting = new AtomicInteger();
    private final LongAdder opened = new LongAdder();
    private final LongAdder malformed = new LongAdder();
    private final LongAdder overflowed = new LongAdder();
    private final AtomicBoolean closed = new AtomicBoolean();
    private long silencesNanos; // Confined to the lane.
    private volatile Map<BootId, Silence> silences = Map.of(); // Published by the lane to silences().
    private volatile boolean established; // Published by the lane to isEstablished().
    private volatile Optional<String> twinCluster = Optional.empty(); // Published by the lane to twinCluster().
    private volatile long replayed; // Published by the lane to counters().
    private volatile long strangers; // Published by the lane to counters().

    private UdpGossip(
            LocalNode local,
            ByteString description,
            DatagramSealer sealer,
            Ticker ticker,
            RandomSource random,
            GossipListener listener) {
        this.ticker = ticker;
        this.sealer = sealer;
        this.listener = listener;
        this.addresses = new AddressBook(ticker);
        long now = ticker.nanos();
        this.socket = new UdpSocket(local.bind());
        int port = socket.bound().getPort();
        List<Seed> given = local.seeds().stream().map(Seed::new).toList();
        this.seeds = new SeedResolver(given, socket.bound());
        SeedProbe probe = new SeedProbe(port, foreign::hasOtherKey, at -> seeds.isOwn(at.getAddress(), at.getPort()));
        this.loneliness = new Loneliness(given, probe, now);
        HostPort advertised = AddressBook.canonical(
                local.advertise().port() == 0 ? new HostPort(local.advertise().host(), port) : local.advertise());
        GossipConfig config = local.config().withSealOverhead(sealer.overheadBytes());
        this.pauses = new Pauses(config.tick());
        this.ticks = new Poll(lane, config.tick(), this::tick);
        this.betweenSilencesNanos =
                (long) (TICKS_BETWEEN_SILENCES * config.tick().toNanos());
        this.silencesNanos = now;
        this.links = new OneWayLinks(config.heartbeat());
        this.engine = new GossipEngine(
                config, new PeerStart(local.node(), local.boot(), 0), advertised, description, random, now);
        log.info("gossip of node {} on UDP {}, advertised as {}", local.node(), socket.bound(), advertised);
    }

    /**
     * Binds the socket and begins. The description is what this node says of itself, at most {@code Description.MAX_BYTES}.
     *
     * @throws IllegalStateException when the address cannot be bound; the message names it and the remedy
     */
    public static UdpGossip start(
            LocalNode local,
            ByteString description,
            DatagramSealer sealer,
            Ticker ticker,
            RandomSource random,
            GossipListener listener) {
        UdpGossip gossip = new UdpGossip(local, description, sealer, ticker, random, listener);
        gossip.socket.receive(gossip::received);
        gossip.ticks.start();
        return gossip;
    }

    /** The port that the socket has. */
    public int boundPort() {
        return socket.bound().getPort();
    }

    /** Whether another node holds this start for the one of its node id: then no live namesake was found. */
    public boolean isEstablished() {
        return established;
    }

    /** Why this node has seen nobody for some seconds although it has seeds; empty when it has seen somebody. */
    public String loneliness() {
        return loneliness.words();
    }

    /** How silent each peer is that this node watches, by its boot id; at most a heartbeat old, and half of one while a peer is in doubt. */
    public Map<BootId, Silence> silences() {
        return silences;
    }

    /** That this process stood still lately, with the remedy; empty when it ran. */
    public Optional<String> pauses() {
        return pauses.trouble();
    }

    /** Whether a member has missed a probe, and not answered since. */
    public boolean missesProbes(NodeId member) {
        return links.missesProbes(member);
    }

    /** Whether a member goes on sending to this node since it missed a probe, or a call at that time of the ticker. */
    public boolean stillSends(NodeId member, Optional<Long> askedNanos) {
        return links.stillSends(member, askedNanos, ticker.nanos());
    }

    /** What became of received datagrams. */
    public GossipCounters counters() {
        return new GossipCounters(
                opened.sum(), foreign.total(), malformed.sum(), replayed, strangers, overflowed.sum());
    }

    /** Addresses at which nodes with another cluster key were heard lately. */
    public List<String> otherKeys() {
        return foreign.otherKeys();
    }

    /** That a node which this one has lately called is of another cluster, which has a node with this one's id; with the remedy. Empty otherwise. */
    public Optional<String> twinCluster() {
        return twinCluster;
    }

    /** Changes what this node says of itself; {@code change} gets the present bytes, on the lane. */
    public void describe(UnaryOperator<ByteString> change) {
        lane.execute(() -> step(new GossipEvent.Describe(
                change.apply(engine.self().description().bytes()))));
    }

    /** Gives the engine an event from outside, such as evidence that a peer died. */
    public void tell(GossipEvent event) {
        lane.execute(() -> step(event));
    }

    /** Closes without a word, as a crash would. Idempotent. */
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            lane.close();
            socket.close();
        }
    }

    /** Gives the engine a {@link GossipEvent.Stop} or a {@link GossipEvent.Leave}, waits until the peers are told, and closes. */
    public void farewell(GossipEvent event) {
        if (closed.get()) {
            return;
        }
        CountDownLatch said = new CountDownLatch(1);
        lane.execute(() -> {
            step(event);
            said.countDown();
        });
        try {
            if (!said.await(FAREWELL_SECONDS, TimeUnit.SECONDS)) {
                log.warn(
                        "gossip could not say farewell within {} s; others will find this node silent",
                        FAREWELL_SECONDS);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        close();
    }

    private Duration tick() {
        long now = ticker.nanos();
        pauses.tick(now);
        foreign.tell(now);
        loneliness.observe(engine.livePeers(), seeds.foundOnlySelf(), now);
        step(new GossipEvent.Tick());
        if (now - silencesNanos >= betweenSilencesNanos) {
            silencesNanos = now;
            silences = Map.copyOf(engine.silences(now));
            links.unanswered(
                    engine.facts().stream()
                            .filter(this::answersNoProbe)
                            .map(PeerFact::id)
                            .collect(Collectors.toSet()),
                    now);
        }
        return pauses.rest(Duration.ofNanos(engine.tickDueNanos() - now), now);
    }

    private void step(GossipEvent event) {
        lane.requireOwner();
        long plannedNanos = engine.tickDueNanos();
        Effects effects = engine.step(event, ticker.nanos());
        if (!(event instanceof GossipEvent.Tick) && engine.tickDueNanos() - plannedNanos < 0) {
            ticks.stir();
        }
        effects.sends().forEach(this::send);
        for (PeerChange change : effects.changes()) {
            listener.changed(change, engine.facts());
        }
        if (effects.resolveSeeds()) {
            seeds.resolve(found -> tell(new GossipEvent.SeedsResolved(found)));
        }
        established = engine.isEstablished();
        noteTwinCluster();
        replayed = engine.replayed();
        strangers = engine.strangersRefused();
    }

    private void noteTwinCluster() {
        Optional<String> words = engine.twinCluster(ticker.nanos())
                .map(address -> "the node at " + address + " is of another cluster with the same key, which has a node "
                        + engine.self().id()
                        + " too, so it ignores this one: correct cluster.seed-nodes or data.path, or run 'agora cluster remove' for a node"
                        + " that had this address and is gone for good");
        if (words.isPresent() && twinCluster.isEmpty()) {
            log.warn("{}", words.get());
        }
        twinCluster = words;
    }

    /** A node that nobody answers doubts itself, and is slow to suspect anybody. So a missed probe counts too. */
    private boolean answersNoProbe(PeerFact peer) {
        Silence silence = silences.get(peer.start().boot());
        return switch (peer.status()) {
            case ALIVE -> silence != null && silence.missedProbes() > 0;
            case SUSPECT, DOWN -> true;
            case STOPPED, LEFT -> false;
        };
    }

    private void send(Effects.Send send) {
        addresses.find(send.to()).ifPresent(target -> {
            byte[] sealed = sealer.seal(GossipCodec.encode(send.packet()));
            if (sealed.length > GossipConfig.MTU_BYTES) {
                log.error("a gossip packet to {} has {} bytes; not sent", send.to(), sealed.length);
                return;
            }
            socket.send(target, sealed);
        });
    }

    /**
     * Counts it. A node with another key is told that this one is here, so that both name the reason; one with a key that was removed is told in a way that has it
     * use the present key, should it have that too. What tells it is never answered.
     */
    private void refuse(InetSocketAddress sender, byte[] sealed) {
        boolean isNode = sealer.isOfOtherKey(sealed);
        foreign.note(sender, isNode);
        if (isNode && sealed.length > sealer.overheadBytes()) {
            socket.send(sender, sealer.correction(sealed).orElseGet(sealer::notice));
        }
    }

    /** On the socket's thread: opens, bounds, and hands over unless the lane is idle. */
    private void received(DatagramPacket datagram) {
        InetSocketAddress sender = datagram.sender();
        byte[] sealed = new byte[datagram.content().readableBytes()];
        datagram.content().readBytes(sealed);
        if (sealed.length <= SeedProbe.BYTES) {
            return;
        }
        Optional<DatagramSealer.Opened> plain = sealer.open(sealed);
        if (plain.isEmpty()) {
            refuse(sender, sealed);
            return;
        }
        opened.increment();
        DatagramSealer.Opened inside = plain.get();
        if (inside.plaintext().length == 0) {
            return; // It only shows which key is in use, and the sealer has seen that.
        }
        foreign.opened(sender);
        addresses.heard(sender.getAddress());
        links.heard(inside.origin(), ticker.nanos());
        Optional<Packet> packet = GossipCodec.decode(inside.plaintext());
        if (packet.isEmpty()) {
            malformed.increment();
            return;
        }
        if (waiting.incrementAndGet() > MAX_WAITING) {
            waiting.decrementAndGet();
            overflowed.increment();
            return;
        }
        GossipEvent event = new GossipEvent.Received(
                AddressBook.numeric(sender), inside.origin(), inside.boot(), inside.counter(), packet.get());
        lane.runHereOrExecute(() -> {
            waiting.decrementAndGet();
            step(event);
        });
    }
}
