package dev.agora.core.gossip.engine;

import com.google.protobuf.ByteString;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleBiFunction;

/** A seeded network of engines with loss, delay (hence reordering), duplicates, cuts and paused nodes; checks invariants after every event. */
final class SimNetwork {
    static final int PORT = 1179;
    static final ByteString FRONT_END = ByteString.copyFromUtf8("front end");
    private static final ByteString REPLICA = ByteString.copyFrom(new byte[150]);
    private static final int SEAL_BYTES = 60;

    final SimClock clock = new SimClock();
    final Map<Integer, SimNode> nodes = new TreeMap<>();
    final List<Recorded> recording = new ArrayList<>();
    /** Whether datagrams are kept in {@link #recording}; they are counted in any case. */
    boolean isRecording = true;

    /** Whether a paused node's timers go on while its datagrams wait, both ways. It then cannot tell from its clock that it was held up. */
    boolean ticksWhilePaused;

    /** Whether the engines also get the ticks that they do not ask for. */
    boolean givesAllTicks;

    long ticks;
    int worstHealth = LocalHealth.WORST;
    long packets;
    long bytes;
    double loss;
    double duplication;
    /** Delay of every datagram; up to {@link #maxDelayNanos} come on top. */
    long minDelayNanos;

    long maxDelayNanos = Duration.ofMillis(3).toNanos();
    /** Loss of one direction of one link, where it is more than {@link #loss}. */
    ToDoubleBiFunction<Integer, Integer> linkLoss = (from, to) -> 0;
    /** Whether a datagram from one node to another is cut. */
    BiPredicate<Integer, Integer> cut = (from, to) -> false;

    /** By node id: the node whose address it was given. */
    private final Map<Integer, Integer> predecessors = new TreeMap<>();
    /** The same the other way round. */
    private final Map<Integer, Integer> successors = new TreeMap<>();

    private final long seed;
    private final RandomSource random;
    private final GossipConfig config;

    SimNetwork(long seed) {
        this(seed, GossipConfig.lan());
    }

    SimNetwork(long seed, GossipConfig config) {
        this.seed = seed;
        this.config = config;
        this.random = RandomSource.seeded(seed);
    }

    /** A datagram as it was on the wire. */
    record Recorded(int to, GossipEvent.Received event) {}

    /** One engine with its place. */
    static final class SimNode {
        final int id;
        final BootId boot;
        final GossipEngine engine;
        final List<PeerChange> changes = new ArrayList<>();
        final List<HostPort> seeds;
        boolean dead;
        boolean paused;
        final List<Runnable> held = new ArrayList<>();
        long counter;
        long incarnation;
        /** The starts that this node has forgotten. */
        final Set<BootId> forgotten = new HashSet<>();

        SimNode(int id, BootId boot, GossipEngine engine, List<HostPort> seeds) {
            this.id = id;
            this.boot = boot;
            this.engine = engine;
            this.seeds = seeds;
        }

        /** How often this node took one of those nodes for down. */
        long convictions(IntPredicate nodes) {
            return changes.stream()
                    .filter(change -> change instanceof PeerChange.StatusMoved moved
                            && moved.fact().status() == MemberState.DOWN
                            && nodes.test(moved.fact().id().value()))
                    .count();
        }

        List<Integer> members() {
            return engine.facts().stream().map(fact -> fact.id().value()).toList();
        }

        MemberState sees(int other) {
            return engine.facts().stream()
                    .filter(fact -> fact.id().value() == other)
                    .findFirst()
                    .map(PeerFact::status)
                    .orElse(MemberState.LEFT);
        }
    }

    /** So many nodes that have known each other for a while; nothing is recorded. */
    static SimNetwork calm(int count, long seed) {
        return new SimNetwork(seed).calm(count);
    }

    SimNetwork calm(int count) {
        isRecording = false;
        fill(count);
        secondsToConverge(20);
        run(20);
        return this;
    }

    /** Starts so many nodes, with the first one as their seed. */
    void fill(int count) {
        start(1);
        for (int id = 2; id <= count; id++) {
            start(id, 1);
        }
    }

    static HostPort address(int id) {
        return new HostPort("node" + id, PORT);
    }

    SimNode start(int id, int... seeds) {
        return start(id, REPLICA, config.withFrontEnds(FRONT_END::equals), seeds);
    }

    SimNode startFrontEnd(int id, int... seeds) {
        return start(id, FRONT_END, config.withFrontEnds(FRONT_END::equals), seeds);
    }

    /** Starts a front end at the address of another node, which gets no datagram from now on. */
    SimNode startFrontEndInPlaceOf(int former, int id, int... seeds) {
        predecessors.put(id, former);
        successors.put(former, id);
        return startFrontEnd(id, seeds);
    }

    private HostPort ownAddress(int id) {
        return address(predecessors.getOrDefault(id, id));
    }

    /** Starts a replica that takes no node for a front end, and so forgets nobody, as versions before ADR 72 do. */
    SimNode startUnforgetting(int id, int... seeds) {
        return start(id, REPLICA, config, seeds);
    }

    private SimNode start(int id, ByteString description, GossipConfig own, int... seeds) {
        BootId boot = random.bootId();
        GossipEngine engine = new GossipEngine(
                own,
                new PeerStart(new NodeId(id), boot, 0),
                ownAddress(id),
                description,
                RandomSource.seeded(random.nextLong()),
                new LocalHealth(worstHealth),
                clock.nanos());
        List<HostPort> addresses = new ArrayList<>();
        for (int known : seeds) {
            addresses.add(address(known));
        }
        SimNode node = new SimNode(id, boot, engine, addresses);
        nodes.put(id, node);
        clock.after(random.below(1_000_000), () -> tick(node));
        return node;
    }

    SimNode node(int id) {
        SimNode node = nodes.get(id);
        if (node == null) {
            throw new IllegalArgumentException("no node " + id);
        }
        return node;
    }

    void run(double seconds) {
        clock.advance((long) (seconds * 1_000_000_000L));
    }

    void give(SimNode node, GossipEvent event) {
        if (node.dead) {
            return;
        }
        if (node.paused && !(event instanceof GossipEvent.Tick)) {
            node.held.add(() -> give(node, event));
            return;
        }
        Effects effects = node.engine.step(event, clock.nanos());
        node.changes.addAll(effects.changes());
        effects.sends().forEach(send -> transmit(node, send));
        if (effects.resolveSeeds()) {
            clock.after(1_000_000, () -> give(node, new GossipEvent.SeedsResolved(node.seeds)));
        }
        checkIncarnationsMonotone(node);
        checkLeftStaysLeft(node, effects.changes());
        checkForgetting(node, effects.changes());
    }

    void resume(SimNode node) {
        node.paused = false;
        List<Runnable> waiting = List.copyOf(node.held);
        node.held.clear();
        waiting.forEach(Runnable::run);
    }

    private static long viewHash(Collection<PeerFact> facts) {
        return facts.stream()
                .filter(fact -> fact.status().isLive() || !isFrontEnd(fact))
                .mapToLong(PeerFact::hash)
                .sum();
    }

    private static boolean isFrontEnd(PeerFact fact) {
        return fact.description().bytes().equals(FRONT_END);
    }

    /** Whether all living nodes see exactly the living as live, with equal facts but for those of departed front ends. */
    boolean viewsConverge() {
        List<SimNode> living =
                nodes.values().stream().filter(node -> !node.dead).toList();
        long hash = viewHash(living.getFirst().engine.facts());
        return living.stream()
                .allMatch(
                        node -> viewHash(node.engine.facts()) == hash && node.engine.livePeers() == living.size() - 1);
    }

    /** Runs until the views converge; fails with the seed when they do not. */
    double secondsToConverge(double limitSeconds) {
        long begun = clock.nanos();
        while (!viewsConverge()) {
            if (clock.nanos() - begun > limitSeconds * 1e9) {
                throw new AssertionError("ViewsConverge violated after " + limitSeconds + " s" + seedHint());
            }
            run(0.1);
        }
        return (clock.nanos() - begun) / 1e9;
    }

    String seedHint() {
        return " (seed " + seed + ": new SimNetwork(" + seed + "L) replays it)";
    }

    private void tick(SimNode node) {
        if (node.dead) {
            return;
        }
        // Ticks lie on a grid here. Of those around the due time the nearest one is given.
        boolean isDue = node.engine.tickDueNanos() - clock.nanos() <= config.slackNanos();
        if ((isDue || givesAllTicks) && (!node.paused || ticksWhilePaused)) {
            ticks++;
            give(node, new GossipEvent.Tick());
        }
        clock.after(config.tick().toNanos(), () -> tick(node));
    }

    private void transmit(SimNode from, Effects.Send send) {
        if (from.paused) {
            from.held.add(() -> transmit(from, send));
            return;
        }
        byte[] plain = GossipCodec.encode(send.packet());
        if (plain.length + SEAL_BYTES > GossipConfig.MTU_BYTES) {
            throw new AssertionError("PacketWithinMtu violated: " + plain.length + " bytes of "
                    + send.packet().message() + seedHint());
        }
        int place = Integer.parseInt(send.to().host().substring("node".length()));
        int to = successors.getOrDefault(place, place);
        GossipEvent.Received event = new GossipEvent.Received(
                ownAddress(from.id), new NodeId(from.id), from.boot, ++from.counter, send.packet());
        packets++;
        bytes += plain.length + SEAL_BYTES;
        if (isRecording) {
            recording.add(new Recorded(to, event));
        }
        int copies = random.fraction() < duplication ? 2 : 1;
        for (int copy = 0; copy < copies; copy++) {
            if (random.fraction() >= Math.max(loss, linkLoss.applyAsDouble(from.id, to))) {
                long delay = 1 + minDelayNanos + (long) (random.fraction() * maxDelayNanos);
                clock.after(delay, () -> arrive(from.id, to, event));
            }
        }
    }

    private void arrive(int from, int to, GossipEvent event) {
        SimNode target = nodes.get(to);
        if (target != null && !cut.test(from, to)) {
            give(target, event);
        }
    }

    private void checkIncarnationsMonotone(SimNode node) {
        long incarnation = node.engine.self().incarnation();
        if (incarnation < node.incarnation) {
            throw new AssertionError("IncarnationsMonotone violated on " + node.id + seedHint());
        }
        node.incarnation = incarnation;
    }

    private void checkForgetting(SimNode node, List<PeerChange> changes) {
        for (PeerChange change : changes) {
            if (change instanceof PeerChange.Forgot(var fact)) {
                node.forgotten.add(fact.start().boot());
                if (fact.status().isLive() || !isFrontEnd(fact)) {
                    throw new AssertionError("OnlyDepartedFrontEndsAreForgotten violated on " + node.id + seedHint());
                }
            } else if (change instanceof PeerChange.Joined(var fact, var _)
                    && node.forgotten.contains(fact.start().boot())
                    && !runs(fact.start())) {
                throw new AssertionError("ForgottenStaysForgotten violated on " + node.id + seedHint());
            }
        }
    }

    private boolean runs(PeerStart start) {
        SimNode node = nodes.get(start.id().value());
        return node != null && !node.dead && node.boot.equals(start.boot());
    }

    private void checkLeftStaysLeft(SimNode node, List<PeerChange> changes) {
        for (PeerChange change : changes) {
            if (change instanceof PeerChange.StatusMoved moved && moved.before() == MemberState.LEFT) {
                throw new AssertionError("LeftStaysLeft violated on " + node.id + seedHint());
            }
        }
    }
}
