package dev.agora.core.gossip.engine;

import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The peers known, this node not included, and the rules by which a fact moves them: (epoch, then incarnation, then status), and the
 * description's version by itself. Replicas stay for ever; a front end that is not live is forgotten (ADR 72). Confined to the gossip lane.
 */
final class MemberTable {
    /** Most peers in the view. A departed front end gives way to a further peer; without one, the further peer is ignored. */
    static final int MAX_PEERS = 4096;
    /** How long the convictions by a node that was down count as suspicions only. */
    private static final int LATELY_HEARTBEATS = 10;

    private static final NodeId FIRST = new NodeId(1);
    private static final NodeId LAST = new NodeId(Integer.MAX_VALUE);

    private final GossipConfig config;
    private final Self self;
    private final LocalHealth health;
    private final Watches watches;
    private final Rumours rumours;
    private final Outbox outbox;
    private final NavigableMap<NodeId, Peer> peers = new TreeMap<>();
    private final Forgotten forgotten = new Forgotten();
    /** Null after a change, until it is asked for. */
    private @Nullable Summary summary;

    private long peersHash;

    MemberTable(GossipConfig config, Self self, LocalHealth health, Watches watches, Rumours rumours, Outbox outbox) {
        this.config = config;
        this.self = self;
        this.health = health;
        this.watches = watches;
        this.rumours = rumours;
        this.outbox = outbox;
    }

    /** What is asked for again and again while no fact changes. */
    private record Summary(List<PeerFact> live, List<Peer> suspected) {}

    Optional<PeerFact> find(NodeId id) {
        return Optional.ofNullable(peers.get(id)).map(Peer::fact);
    }

    /** Empty unless the peer is alive or suspected. */
    Optional<PeerFact> findLive(NodeId id) {
        return find(id).filter(fact -> fact.status().isLive());
    }

    /** Peers that are alive or suspected. */
    List<PeerFact> live() {
        return summary().live();
    }

    /** Hash of the facts that push-pull compares. */
    long viewHash() {
        return peersHash + self.fact().hash();
    }

    /** All facts, this node's own included. */
    List<PeerFact> all() {
        return facts(FIRST, LAST, _ -> true);
    }

    /** The facts that push-pull compares: all but those of departed front ends. */
    List<PeerFact> shared() {
        return shared(FIRST, LAST);
    }

    /** The same of node ids from {@code first} to {@code last}. */
    List<PeerFact> shared(NodeId first, NodeId last) {
        return facts(first, last, peer -> !peer.isDeparted());
    }

    /** In ascending order, this node's own fact included. */
    private List<PeerFact> facts(NodeId first, NodeId last, Predicate<Peer> isMeant) {
        List<PeerFact> facts = new ArrayList<>();
        for (Peer peer : peers.subMap(first, true, last, true).values()) {
            if (isMeant.test(peer)) {
                facts.add(peer.fact());
            }
        }
        if (first.compareTo(self.id()) <= 0 && self.id().compareTo(last) <= 0) {
            int place = Collections.binarySearch(facts, self.fact(), Comparator.comparing(PeerFact::id));
            facts.add(-1 - place, self.fact());
        }
        return facts;
    }

    int size() {
        return peers.size() + 1;
    }

    /** Takes a fact about another node, told by {@code teller}. */
    void merge(PeerFact fact, NodeId teller, long nowNanos) {
        Peer peer = peers.get(fact.id());
        if (peer == null) {
            admit(fact, teller, nowNanos);
            return;
        }
        PeerFact known = peer.fact();
        if (!known.isOfSameStart(fact)) {
            if (fact.start().epoch() > known.start().epoch()) {
                admit(fact, teller, nowNanos);
            }
            return;
        }
        if (fact.start().epoch() > known.start().epoch()) {
            update(peer, atEpoch(known, fact.start()));
            spread(peer.fact(), false);
        }
        mergeDescription(peer, fact);
        mergeStatus(peer, fact, teller, nowNanos);
    }

    /**
     * The answer to a node that calls a departed or forgotten front end alive; empty for any other fact. Push-pull does not carry
     * such front ends, so only this answer corrects the teller.
     */
    Optional<PeerFact> objection(PeerFact claim, NodeId teller) {
        if (claim.status() != MemberState.ALIVE) {
            return Optional.empty(); // An objection is never objected to.
        }
        return Optional.ofNullable(peers.get(claim.id()))
                .filter(Peer::isDeparted)
                .map(peer -> peer.fact().brief())
                .or(() -> forgotten.find(claim.id()))
                .filter(last -> last.overrules(claim))
                .map(last -> {
                    // Perhaps it was this node that was cut off, so a third node gives the front end the time to
                    // refute.
                    boolean mayLive = last.status() == MemberState.DOWN && last.isOfSameStart(claim);
                    return mayLive && !teller.equals(claim.id())
                            ? last.withStatus(MemberState.SUSPECT, self.id().value())
                            : last;
                });
    }

    /** Drops the front ends that departed long enough ago. */
    void forgetDeparted(long nowNanos) {
        peers.values().stream()
                .filter(peer -> peer.isDeparted() && peer.deadForNanos(nowNanos) >= config.forgetNanos())
                .toList()
                .forEach(this::forget);
    }

    /** Whether this start of a peer is alive or suspected. */
    boolean isLive(PeerStart start) {
        return present(start).filter(peer -> peer.fact().status().isLive()).isPresent();
    }

    /** This node finds a peer's silence suspicious. */
    void suspect(PeerStart target, long nowNanos) {
        present(target)
                .ifPresent(peer -> accuse(
                        peer,
                        peer.fact().incarnation(),
                        self.id().value(),
                        "silent: "
                                + watches.silence(target, nowNanos)
                                        .map(Silence::toString)
                                        .orElse("unwatched"),
                        nowNanos));
    }

    /** This node found that nobody listens at a peer's port: one more ping that stays without an answer convicts the peer. */
    void suspectDead(PeerStart target, long nowNanos) {
        suspect(target, nowNanos);
        present(target)
                .map(Peer::suspicion)
                .ifPresent(suspicion ->
                        suspicion.hasten(health.stretch(watches.patienceNanos(config.leastAnswerNanos())), nowNanos));
    }

    /** This node missed a probe of a peer: that confirms a suspicion that others have. */
    void confirm(PeerStart target, long nowNanos) {
        if (present(target)
                .filter(peer -> peer.fact().status() == MemberState.SUSPECT)
                .isPresent()) {
            suspect(target, nowNanos);
        }
    }

    /** A peer answered a ping of this node, or of a helper. */
    void showedLife(PeerStart target, long nowNanos) {
        Suspicion suspicion = present(target).map(Peer::suspicion).orElse(null);
        if (suspicion != null) {
            suspicion.restart(nowNanos);
        }
    }

    /** Convicts those whose suspicion is over and whose silence, where this node watches it, is long enough. */
    void judge(long nowNanos) {
        for (Peer peer : summary().suspected()) {
            Suspicion suspicion = peer.suspicion();
            if (suspicion == null) {
                continue;
            }
            Optional<Boolean> convicted = watches.convicts(peer.fact().start(), nowNanos);
            if (convicted.orElse(true) && suspicion.isOver(convicted.isPresent(), nowNanos)) {
                String silence = watches.silence(peer.fact().start(), nowNanos)
                        .map(known -> ": " + known)
                        .orElse("");
                move(
                        peer,
                        peer.fact().withStatus(MemberState.DOWN, self.id().value()),
                        "did not refute the suspicion of " + suspicion.accusers() + silence,
                        nowNanos);
            }
        }
    }

    boolean hasSuspects() {
        return !summary().suspected().isEmpty();
    }

    void remove(NodeId id, long nowNanos) {
        Peer peer = peers.get(id);
        if (peer != null && peer.fact().status() != MemberState.LEFT) {
            move(peer, peer.fact().withStatus(MemberState.LEFT, self.id().value()), "removed by an operator", nowNanos);
        }
    }

    /**
     * Dead and stopped replicas whose probe is due. The living share this work: whoever comes back after a cut is found within about a heartbeat,
     * however long the cut was and however many they are. A front end comes back by its own probes of the replicas.
     *
     * @param chance from 0 to 1; without it all would probe at the same moment, and then nobody for long
     */
    List<PeerFact> deadToProbe(double chance, long nowNanos) {
        long share = config.heartbeatNanos() * Math.max(1, live().size() / 2);
        long limit = (long) (Math.min(config.deadProbeLimit().toNanos(), share) * (1 - chance / 2));
        return peers.values().stream()
                .filter(peer -> !peer.isFrontEnd())
                .filter(peer ->
                        peer.fact().status() == MemberState.DOWN || peer.fact().status() == MemberState.STOPPED)
                .filter(peer -> peer.deadProbeIsDue(limit, nowNanos))
                .map(Peer::fact)
                .toList();
    }

    /** Gives the suspected the time during which this node itself stood still. */
    void postpone(long nanos) {
        for (Peer peer : peers.values()) {
            Suspicion suspicion = peer.suspicion();
            if (suspicion != null) {
                suspicion.postpone(nanos);
            }
        }
    }

    private void admit(PeerFact fact, NodeId teller, long nowNanos) {
        Peer before = peers.get(fact.id());
        if (!fact.description().isPresent()) {
            return; // A short rumour; push-pull brings the whole fact.
        }
        Peer peer = new Peer(fact, config.isFrontEnd().test(fact.description().bytes()));
        if (before == null && (isOutdated(peer) || !makeRoom(nowNanos))) {
            return;
        }
        peers.put(fact.id(), peer);
        forgotten.remove(fact.id());
        if (peer.isFrontEnd()) {
            peer.cameBack(nowNanos); // It may come from a long partition, with convictions of all others.
        }
        String reason = teller.equals(fact.id()) ? "said so itself" : "told by " + teller;
        outbox.report(new PeerChange.Joined(fact, reason));
        if (fact.status() == MemberState.SUSPECT) {
            peer.suspected(fact, begin(fact.accuser(), nowNanos));
        } else if (!fact.status().isLive()) {
            peer.died(config.heartbeatNanos(), nowNanos);
        }
        changed(before == null ? 0 : before.hash(), peer);
        spread(fact, true);
    }

    /** Hearsay of a departed front end is not taken: else each new node would keep it for its own time, and pass it on to the next. */
    private boolean isOutdated(Peer stranger) {
        return stranger.isDeparted()
                || forgotten
                        .find(stranger.fact().id())
                        .filter(last -> last.overrules(stranger.fact()))
                        .isPresent();
    }

    /** Returns whether one more peer fits. In a full table the front end that departed first gives way. */
    private boolean makeRoom(long nowNanos) {
        if (peers.size() >= MAX_PEERS) {
            peers.values().stream()
                    .filter(Peer::isDeparted)
                    .max(Comparator.comparingLong(peer -> peer.deadForNanos(nowNanos)))
                    .ifPresent(this::forget);
        }
        return peers.size() < MAX_PEERS;
    }

    private void forget(Peer departed) {
        peers.remove(departed.fact().id());
        forgotten.add(departed.fact());
        outbox.report(new PeerChange.Forgot(departed.fact()));
    }

    private void mergeDescription(Peer peer, PeerFact fact) {
        if (fact.description().version() > peer.fact().description().version()) {
            update(peer, peer.fact().withDescription(fact.description()));
            outbox.report(new PeerChange.Redescribed(peer.fact()));
            spread(peer.fact(), true);
        }
    }

    private void mergeStatus(Peer peer, PeerFact fact, NodeId teller, long nowNanos) {
        PeerFact known = peer.fact();
        if (known.status().isFinal() && fact.status().number() <= known.status().number()) {
            return;
        }
        switch (fact.status()) {
            case ALIVE -> {
                if (fact.incarnation() > known.incarnation()) {
                    watches.refuted(known.start());
                    move(peer, at(known, fact), known.status().isLive() ? "refuted" : "answers again", nowNanos);
                }
            }
            case SUSPECT -> {
                if (known.status().isLive() && fact.incarnation() >= known.incarnation() && !isDown(fact.accuser())) {
                    accuse(peer, fact.incarnation(), fact.accuser(), "accused by " + fact.accuser(), nowNanos);
                }
            }
            case DOWN -> {
                if (known.status().isLive() && wasDownLately(fact.accuser(), nowNanos)) {
                    // It found the peer silent while it was cut off itself: the peer gets the time to refute.
                    mergeStatus(peer, fact.withStatus(MemberState.SUSPECT, fact.accuser()), teller, nowNanos);
                } else if (known.status().isLive()
                        ? fact.incarnation() >= known.incarnation()
                        : fact.incarnation() > known.incarnation()) {
                    move(peer, at(known, fact), "convicted by " + fact.accuser() + ", told by " + teller, nowNanos);
                }
            }
            case STOPPED -> move(peer, at(known, fact), "said that it stops", nowNanos);
            case LEFT -> move(peer, at(known, fact), "left, told by " + teller, nowNanos);
        }
    }

    private void accuse(Peer peer, long incarnation, int accuser, String reason, long nowNanos) {
        PeerFact known = peer.fact();
        if (!known.status().isLive()) {
            return;
        }
        Suspicion running = peer.suspicion();
        PeerFact accused = new PeerFact(
                known.start(), known.address(), incarnation, MemberState.SUSPECT, accuser, known.description());
        if (running != null && known.incarnation() == incarnation) {
            if (running.confirm(accuser)) {
                rumours.spreadUrgently(accused, size());
            }
            return;
        }
        peer.suspected(accused, begin(accuser, nowNanos));
        changed(known.hash(), peer);
        if (known.status() != MemberState.SUSPECT) {
            outbox.report(new PeerChange.StatusMoved(
                    accused, known.status(), reason, accusation(peer, new TreeSet<>(List.of(accuser)), nowNanos)));
        }
        rumours.spreadUrgently(accused, size());
    }

    private void update(Peer peer, PeerFact fact) {
        long before = peer.hash();
        peer.update(fact);
        changed(before, peer);
    }

    private void changed(long hashBefore, Peer peer) {
        peersHash += peer.hash() - hashBefore;
        summary = null;
    }

    private Summary summary() {
        Summary known = summary;
        if (known == null) {
            List<PeerFact> live = new ArrayList<>(peers.size());
            List<Peer> suspected = new ArrayList<>();
            for (Peer peer : peers.values()) {
                if (peer.fact().status().isLive()) {
                    live.add(peer.fact());
                }
                if (peer.suspicion() != null) {
                    suspected.add(peer);
                }
            }
            known = new Summary(Collections.unmodifiableList(live), suspected);
            summary = known;
        }
        return known;
    }

    private Suspicion begin(int accuser, long nowNanos) {
        return new Suspicion(
                accuser,
                health.stretch(config.suspicionNanos() + 2 * watches.usualRoundTripNanos()),
                live().size() - 2,
                nowNanos);
    }

    private void move(Peer peer, PeerFact moved, String reason, long nowNanos) {
        MemberState before = peer.fact().status();
        Suspicion suspicion = peer.suspicion();
        SortedSet<Integer> accusers = new TreeSet<>(suspicion == null ? List.of() : suspicion.accusers());
        if (moved.status() == MemberState.DOWN) {
            accusers.add(moved.accuser());
        }
        update(peer, moved);
        if (!moved.status().isLive()) {
            peer.died(config.heartbeatNanos(), nowNanos);
        }
        if (before == MemberState.DOWN && moved.status().isLive()) {
            peer.cameBack(nowNanos);
            hastenDead(nowNanos);
        }
        if (before != moved.status()) {
            outbox.report(new PeerChange.StatusMoved(moved, before, reason, accusation(peer, accusers, nowNanos)));
            rumours.spreadUrgently(moved, size());
        } else {
            spread(moved, false);
        }
    }

    private Accusation accusation(Peer peer, SortedSet<Integer> accusers, long nowNanos) {
        List<NodeId> named =
                accusers.stream().filter(id -> id > 0).map(NodeId::new).toList();
        return named.isEmpty()
                ? Accusation.NONE
                : new Accusation(named, watches.silence(peer.fact().start(), nowNanos));
    }

    /** What a convicted node finds silent is rather its own fault: a node that hears nothing accuses everybody. An unknown node may be a forgotten one. */
    private boolean isDown(int node) {
        return node > 0
                && node != self.id().value()
                && find(new NodeId(node))
                        .filter(fact -> fact.status() != MemberState.DOWN)
                        .isEmpty();
    }

    private boolean wasDownLately(int node, long nowNanos) {
        Peer peer = node > 0 ? peers.get(new NodeId(node)) : null;
        return isDown(node)
                || (peer != null && peer.cameBackAfter(nowNanos - LATELY_HEARTBEATS * config.heartbeatNanos()));
    }

    private Optional<Peer> present(PeerStart start) {
        return Optional.ofNullable(peers.get(start.id()))
                .filter(peer -> peer.fact().start().boot().equals(start.boot()));
    }

    private void spread(PeerFact fact, boolean withDescription) {
        rumours.spread(fact, withDescription, size());
    }

    private static PeerFact at(PeerFact known, PeerFact told) {
        return new PeerFact(
                known.start(),
                told.address(),
                Math.max(known.incarnation(), told.incarnation()),
                told.status(),
                told.accuser(),
                known.description());
    }

    private static PeerFact atEpoch(PeerFact known, PeerStart start) {
        return new PeerFact(
                start, known.address(), known.incarnation(), known.status(), known.accuser(), known.description());
    }

    /** Makes the probes of all dead peers due, because a partition seems to heal. */
    void hastenDead(long nowNanos) {
        peers.values().forEach(peer -> peer.hastenDeadProbe(config.heartbeatNanos(), nowNanos));
    }
}
