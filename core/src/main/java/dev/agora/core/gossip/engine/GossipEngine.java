package dev.agora.core.gossip.engine;

import com.google.protobuf.ByteString;
import dev.agora.core.model.BootId;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One node's part of the gossip protocol: {@code (state, event, now) → effects}. Confined to the gossip lane. Source: SWIM, Lifeguard.
 * A stranger's datagrams move nothing: only boot ids that echoed a random of this start are believed.
 */
public final class GossipEngine {
    /** Room for the message itself in a packet with facts. */
    static final int MESSAGE_BYTES = 100;

    private static final int FAREWELLS = 2;
    private static final int SEEDS_EVERY_HEARTBEATS = 10;
    /** No tick is left out for so long after the view has changed. While mail comes in it changes each heartbeat, so a pause of this node then shows in full. */
    private static final int ALERT_HEARTBEATS = 3;

    private final GossipConfig config;
    private final RandomSource random;
    private final Outbox outbox = new Outbox();
    private final Rumours rumours = new Rumours();
    private final LocalHealth health;
    private final Watches watches;
    private final Self self;
    private final MemberTable table;
    private final Proofs proofs;
    private final Strangers strangers;
    private final Prober prober;
    private final NodeClash clash;
    private final OtherClusters otherClusters;
    private final Refutation refutation;
    private final Reconciliation reconciliation;
    private final HostPort advertised;
    private boolean ended;
    private long heartbeats;
    private long nextHeartbeatNanos;
    private long nextSyncNanos;
    private long tickDueNanos;
    private long changedNanos;
    private boolean isResting;
    private long replayed;
    private long strangersRefused;

    /** @param start this start; an epoch of 0 lets the engine claim the next one when peers report an earlier start */
    public GossipEngine(
            GossipConfig config,
            PeerStart start,
            HostPort advertised,
            ByteString description,
            RandomSource random,
            long nowNanos) {
        this(config, start, advertised, description, random, new LocalHealth(LocalHealth.WORST), nowNanos);
    }

    /** The same with another local health, so that the simulator can show what that gains. */
    GossipEngine(
            GossipConfig config,
            PeerStart start,
            HostPort advertised,
            ByteString description,
            RandomSource random,
            LocalHealth health,
            long nowNanos) {
        this.health = health;
        this.config = config;
        this.random = random;
        this.self = new Self(start, advertised, description);
        this.watches = new Watches(config, health);
        this.table = new MemberTable(config, self, health, watches, rumours, outbox);
        this.proofs = new Proofs(random);
        this.strangers = new Strangers(random);
        Prober.Parts parts = new Prober.Parts(config, self, table, watches, health, rumours, random, outbox);
        this.prober = new Prober(parts);
        this.clash = new NodeClash(parts, nowNanos);
        this.otherClusters = new OtherClusters(parts, prober, strangers);
        this.refutation = new Refutation(parts);
        this.reconciliation = new Reconciliation(parts);
        this.advertised = advertised;
        this.nextHeartbeatNanos = nowNanos;
        this.nextSyncNanos = nowNanos + config.syncNanos();
        this.tickDueNanos = nowNanos;
        this.changedNanos = nowNanos;
        rumours.spread(self.fact(), true, 1);
    }

    /** Advances by one event; returns what the driver shall send and report. Nothing after a stop, a leave or a lost clash. */
    public Effects step(GossipEvent event, long nowNanos) {
        if (!ended) {
            noticePause(nowNanos);
            switch (event) {
                case GossipEvent.Tick tick -> tick(nowNanos);
                case GossipEvent.Received came ->
                    otherClusters.screen(came, nowNanos).ifPresent(rest -> received(rest, nowNanos));
                case GossipEvent.SeedsResolved seeds -> contactSeeds(seeds.addresses(), nowNanos);
                case GossipEvent.Describe describe -> describe(describe.bytes());
                case GossipEvent.SuspectHint hint ->
                    table.findLive(hint.id()).ifPresent(peer -> {
                        watches.crashEvidence(peer.start(), nowNanos);
                        prober.probe(peer, nowNanos);
                    });
                case GossipEvent.ProcessDied died ->
                    table.findLive(died.id()).ifPresent(peer -> {
                        watches.refused(peer.start(), nowNanos);
                        table.suspectDead(peer.start(), nowNanos);
                        prober.probe(peer, nowNanos);
                    });
                case GossipEvent.Serve serve -> self.earn(Claim.SERVING);
                case GossipEvent.Stop stop -> end(MemberState.STOPPED);
                case GossipEvent.Leave leave -> end(MemberState.LEFT);
                case GossipEvent.Remove remove -> table.remove(remove.id(), nowNanos);
            }
            prober.tellUrgent();
        }
        Effects effects = outbox.drain();
        if (!effects.changes().isEmpty()) {
            changedNanos = nowNanos;
        }
        planTick(event instanceof GossipEvent.Tick, nowNanos);
        return effects;
    }

    /** When the driver must give the next {@link GossipEvent.Tick}, by its ticker. Any step may bring that forward; an earlier tick does no harm. */
    public long tickDueNanos() {
        return tickDueNanos;
    }

    /** All facts, this node's own included, in ascending order of node id. */
    public List<PeerFact> facts() {
        return table.all();
    }

    /** This node's own fact. */
    public PeerFact self() {
        return self.fact();
    }

    /** Whether another node holds this start for the one of its node id. */
    public boolean isEstablished() {
        return self.claim() == Claim.KNOWN;
    }

    /** How silent each peer is that this node watches: its neighbours on the ring and those that missed a probe. */
    public Map<BootId, Silence> silences(long nowNanos) {
        return watches.all(nowNanos);
    }

    /** Where a node of another cluster has lately refused this one, because that cluster has a live node with this id. */
    public Optional<HostPort> twinCluster(long nowNanos) {
        return otherClusters.refuser(nowNanos);
    }

    /** How many other nodes are alive or suspected. */
    public int livePeers() {
        return table.live().size();
    }

    /** Datagrams refused because they were seen before or recorded before their sender's proof. */
    public long replayed() {
        return replayed;
    }

    /** Datagrams refused because their boot id has not proved that it runs. */
    public long strangersRefused() {
        return strangersRefused;
    }

    /** Leaves out the ticks that would find nothing to do. */
    private void planTick(boolean hasTicked, long nowNanos) {
        if (hasTicked) {
            long restNanos = untilNeededNanos(nowNanos);
            isResting = restNanos > config.tick().toNanos();
            tickDueNanos = nowNanos + (isResting ? restNanos : config.tick().toNanos());
        } else if (isResting) {
            tickDueNanos = nowNanos + Math.min(tickDueNanos - nowNanos, untilNeededNanos(nowNanos));
        }
    }

    /** The time until a tick has something to do, and the slack. At most half a heartbeat, so that a pause of this node shows. */
    private long untilNeededNanos(long nowNanos) {
        boolean isAlert = nowNanos - changedNanos < ALERT_HEARTBEATS * config.heartbeatNanos();
        boolean hasDoubts = watches.hasDoubts() || table.hasSuspects() || refutation.isTesting();
        if (isAlert || hasDoubts || !reconciliation.isQuiet()) {
            return config.slackNanos();
        }
        long untilRound = Math.min(nextHeartbeatNanos - nowNanos, nextSyncNanos - nowNanos);
        long untilDue = Math.min(untilRound, prober.untilDueNanos(nowNanos));
        return Math.min(untilDue + config.slackNanos(), config.heartbeatNanos() / 2);
    }

    /** When a tick is long overdue this node stood still, and others get the time that it did not listen. */
    private void noticePause(long nowNanos) {
        long pause = nowNanos - tickDueNanos;
        if (pause > config.heartbeatNanos() / 2 && health.isKept()) {
            tickDueNanos = nowNanos + config.tick().toNanos();
            isResting = false;
            health.worse();
            prober.postpone(pause);
            table.postpone(pause);
            watches.postpone(pause);
        }
    }

    private void tick(long nowNanos) {
        boolean growing = reconciliation.next();
        prober.due(nowNanos);
        refutation.due(nowNanos);
        table.judge(nowNanos);
        if (nextHeartbeatNanos - nowNanos <= 0) {
            nextHeartbeatNanos = nowNanos + config.heartbeatNanos() - config.slackNanos();
            strangers.next();
            table.forgetDeparted(nowNanos);
            prober.heartbeat(nowNanos);
            clash.heartbeat(prober, nowNanos);
            if (livePeers() == 0 || heartbeats % SEEDS_EVERY_HEARTBEATS == 0) {
                outbox.resolveSeeds();
            }
            heartbeats++;
        }
        if (growing || nextSyncNanos - nowNanos <= 0) {
            nextSyncNanos = nowNanos + (long) (config.syncNanos() * (0.75 + random.fraction() / 2));
            compareWithAnybody(growing, nowNanos);
        }
    }

    /** Strangers would not believe the comparison. One is met in turn each heartbeat anyway, and more of them only in a hurry. */
    private void compareWithAnybody(boolean hurry, long nowNanos) {
        List<PeerFact> live = table.live();
        if (live.isEmpty()) {
            return;
        }
        PeerFact peer = live.get(random.below(live.size()));
        if (proofs.isProven(peer.start().boot())) {
            reconciliation.compareWith(peer.address());
        } else if (hurry) {
            prober.contact(peer.address(), List.of(), nowNanos);
        }
    }

    private void contactSeeds(List<HostPort> addresses, long nowNanos) {
        Set<HostPort> skipped = new LinkedHashSet<>(Set.of(advertised));
        table.live().forEach(peer -> skipped.add(peer.address()));
        for (HostPort address : addresses) {
            if (skipped.add(address)) {
                prober.contact(address, List.of(), nowNanos);
            }
        }
    }

    private void describe(ByteString bytes) {
        if (!bytes.equals(self.fact().description().bytes())) {
            self.describe(bytes);
            otherClusters.noteOwn();
            rumours.spread(self.fact(), true, table.size());
            outbox.report(new PeerChange.SelfChanged(self.fact(), "described itself"));
        }
    }

    private void end(MemberState status) {
        self.become(status);
        outbox.report(new PeerChange.SelfChanged(self.fact(), status == MemberState.LEFT ? "leaves" : "stops"));
        for (int time = 0; time < FAREWELLS; time++) {
            for (PeerFact peer : table.live()) {
                outbox.tell(peer.address(), List.of(self.fact().brief()));
            }
        }
        ended = true;
    }

    private void received(GossipEvent.Received datagram, long nowNanos) {
        if (datagram.boot().equals(self.fact().start().boot())) {
            return; // A seed names this node, or somebody reflects its datagrams.
        }
        boolean proven = proofs.isProven(datagram.boot());
        if (proven && !proofs.accept(datagram.boot(), datagram.counter())) {
            replayed++;
            return;
        }
        switch (datagram.packet().message()) {
            case GossipMessage.Ping ping -> pinged(datagram, ping, proven, nowNanos);
            case GossipMessage.Ack ack
            when proven && !isClone(datagram) && refutation.awaits(ack.nonce()) -> {
                mergeFacts(datagram, nowNanos);
                refutation.answered(ack.nonce());
            }
            case GossipMessage.Ack ack -> acknowledged(datagram, ack, proven, nowNanos);
            case GossipMessage.Echo echo -> echoed(datagram, echo, nowNanos);
            case GossipMessage message -> {
                if (proven && !isClone(datagram)) {
                    believed(datagram, message, nowNanos);
                } else {
                    strangersRefused++;
                }
            }
        }
    }

    private boolean isClone(GossipEvent.Received datagram) {
        return datagram.origin().equals(self.id());
    }

    private void pinged(GossipEvent.Received datagram, GossipMessage.Ping ping, boolean proven, long nowNanos) {
        if (proven) {
            if (!isClone(datagram)) {
                clash.notePing(nowNanos);
                mergeFacts(datagram, nowNanos);
            }
            List<PeerFact> facts = isClone(datagram) || ended ? List.of() : prober.piggyback(List.of());
            outbox.send(datagram.from(), ack(datagram, ping.nonce(), 0), facts);
            return;
        }
        if (!strangers.admit(datagram.boot())) {
            strangersRefused++;
            return;
        }
        long challenge = proofs.challenge(datagram.boot(), datagram.from(), nowNanos);
        outbox.send(datagram.from(), ack(datagram, ping.nonce(), challenge), List.of());
    }

    private GossipMessage.Ack ack(GossipEvent.Received datagram, long nonce, long challenge) {
        boolean knowsYou = table.find(datagram.origin())
                .filter(peer -> peer.start().boot().equals(datagram.boot()))
                .isPresent();
        return new GossipMessage.Ack(nonce, challenge, knowsYou, self.shownClaim());
    }

    private void acknowledged(GossipEvent.Received datagram, GossipMessage.Ack ack, boolean proven, long nowNanos) {
        Outgoing sent =
                prober.answered(ack.nonce(), datagram.origin(), nowNanos).orElse(null);
        if (sent == null) {
            strangersRefused++; // Very late, or recorded: it answers no ping of this start.
            return;
        }
        if (!proven) {
            proofs.prove(datagram.boot(), datagram.counter());
        }
        if (ack.challenge() != 0) {
            outbox.send(
                    datagram.from(),
                    new GossipMessage.Echo(ack.challenge(), self.shownClaim()),
                    isClone(datagram) ? List.of() : List.of(self.fact()));
        }
        if (isClone(datagram)) {
            metClone(datagram, ack.claim());
            return;
        }
        if (ack.challenge() != 0 && !proven) {
            prober.contact(datagram.from(), List.of(), nowNanos); // Its answer tells whether the proof arrived.
        }
        if (ack.knowsYou()) {
            self.earn(Claim.KNOWN);
        }
        mergeFacts(datagram, nowNanos);
        switch (sent) {
            case Outgoing.Probe probe -> {}
            case Outgoing.Late late -> {}
            case Outgoing.Relay relay ->
                outbox.send(relay.requester(), new GossipMessage.Relayed(relay.requestNonce()), List.of());
            case Outgoing.Contact contact -> {
                if (ack.challenge() == 0) { // Otherwise the other one compares when it has this node's proof.
                    reconciliation.compareWith(datagram.from());
                }
            }
        }
    }

    private void echoed(GossipEvent.Received datagram, GossipMessage.Echo echo, long nowNanos) {
        if (!proofs.isAnswered(datagram.boot(), datagram.from(), echo.challenge(), nowNanos)) {
            strangersRefused++;
            return;
        }
        if (!proofs.isProven(datagram.boot())) {
            proofs.prove(datagram.boot(), datagram.counter());
        }
        if (isClone(datagram)) {
            metClone(datagram, echo.claim());
            return;
        }
        mergeFacts(datagram, nowNanos);
        reconciliation.compareWith(datagram.from());
    }

    private void metClone(GossipEvent.Received datagram, Claim claim) {
        if (!clash.met(datagram.boot(), datagram.from(), claim)) {
            ended = true;
        }
    }

    private void believed(GossipEvent.Received datagram, GossipMessage message, long nowNanos) {
        mergeFacts(datagram, nowNanos);
        switch (message) {
            case GossipMessage.PingRequest request -> prober.relay(datagram.from(), request, nowNanos);
            case GossipMessage.Relayed relayed -> prober.relayed(relayed.nonce(), nowNanos);
            case GossipMessage.Nack nack -> prober.nacked(nack.nonce());
            case GossipMessage.Digest digest -> reconciliation.compared(datagram.from(), digest);
            case GossipMessage.Inventory inventory -> reconciliation.compared(datagram.from(), inventory);
            case GossipMessage.News news -> reconciliation.asked(datagram.from(), news.wanted());
            case GossipMessage.Ping ping -> {}
            case GossipMessage.Ack ack -> {}
            case GossipMessage.Echo echo -> {}
        }
    }

    private void mergeFacts(GossipEvent.Received datagram, long nowNanos) {
        NodeId teller = datagram.origin();
        for (PeerFact fact : datagram.packet().facts()) {
            if (ended) {
                return;
            }
            if (fact.id().equals(self.id())) {
                toldOfSelf(fact, teller, datagram.from(), nowNanos);
            } else {
                table.objection(fact, teller).ifPresent(last -> outbox.tell(datagram.from(), List.of(last)));
                boolean wasAlive = isAlive(fact.id());
                table.merge(fact, teller, nowNanos);
                if (wasAlive && !isAlive(fact.id())) {
                    prober.lookOnceMore(fact.id(), nowNanos);
                }
            }
        }
    }

    private boolean isAlive(NodeId id) {
        return table.find(id).filter(peer -> peer.status() == MemberState.ALIVE).isPresent();
    }

    private void toldOfSelf(PeerFact fact, NodeId teller, HostPort from, long nowNanos) {
        PeerFact own = self.fact();
        if (!fact.start().boot().equals(own.start().boot())) {
            ended = !clash.told(fact, prober, nowNanos);
            if (!isEstablished() && self.fact().start().epoch() > own.start().epoch()) {
                // The start waits until a peer confirms the new epoch, and the next probe may be a heartbeat away.
                prober.contact(from, List.of(self.fact()), nowNanos);
            }
            return;
        }
        self.earn(Claim.KNOWN);
        switch (fact.status()) {
            case SUSPECT, DOWN -> refutation.accused(fact, teller, from, nowNanos);
            case LEFT -> {
                outbox.report(new PeerChange.Expelled(teller));
                ended = true;
            }
            case ALIVE, STOPPED -> {}
        }
    }
}
