package dev.agora.core.gossip.engine;

import dev.agora.core.model.BootId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides from the history of answers when a silence is suspicious and when it convicts. Watched are the neighbours on the ring, whose
 * histories are dense, and each peer that missed a probe until it answers; the latter is measured by what the neighbours' histories say of
 * the network. Confined to the gossip lane.
 */
final class Watches {
    /** Most peers watched besides the neighbours. */
    static final int MAX_DOUBTED = 256;

    private static final int ROUND_TRIPS = 64;
    /** Part of a heartbeat: the least deviation, and the deviation expected before anything was measured. */
    private static final int FLOOR_DIVISOR = 10;

    private static final int EXPECTED_DIVISOR = 4;
    private static final int LONGEST_HEARTBEATS = 4;
    private static final int LONGEST_TIMEOUT_HEARTBEATS = 3;

    private final GossipConfig config;
    private final LocalHealth health;
    private final Map<BootId, Watch> watches = new TreeMap<>();
    private final SampleWindow roundTrips = new SampleWindow(ROUND_TRIPS);
    /** Null after a new round trip, until it is asked for. */
    private @Nullable SampleWindow network;

    Watches(GossipConfig config, LocalHealth health) {
        this.config = config;
        this.health = health;
    }

    /** Watches these neighbours, and of the others those that are still doubted and not gone. */
    void neighbours(List<PeerFact> ring, Predicate<PeerStart> isLive, long nowNanos) {
        watches.values().forEach(watch -> watch.neighbour(false));
        for (PeerFact peer : ring) {
            watch(peer.start(), true, nowNanos).neighbour(true);
        }
        watches.values().removeIf(watch -> !isLive.test(watch.target()) || !(watch.isNeighbour() || watch.isDoubted()));
    }

    /** Peers watched though they are no neighbours. */
    List<PeerStart> doubted() {
        return watches.values().stream()
                .filter(watch -> !watch.isNeighbour())
                .map(Watch::target)
                .toList();
    }

    /** A ping was answered, in time or late. */
    void answered(PeerStart target, long roundTripNanos, long nowNanos) {
        roundTrip(roundTripNanos);
        Watch watch = watches.get(target.boot());
        if (watch != null) {
            watch.answered(roundTripNanos, nowNanos);
        }
    }

    /** A ping of any address took so long. */
    void roundTrip(long nanos) {
        roundTrips.add(nanos);
        network = null;
    }

    /** A helper found the peer alive. */
    void relayed(PeerStart target, long nowNanos) {
        Watch watch = watches.get(target.boot());
        if (watch != null) {
            watch.relayed(nowNanos);
        }
    }

    /** The peer has refuted a suspicion: the next one needs another missed probe. */
    void refuted(PeerStart target) {
        Watch watch = watches.get(target.boot());
        if (watch != null) {
            watch.signOfLife();
        }
    }

    /** Neither the peer nor a helper answered a ping in time. */
    void missed(PeerStart target, long sentNanos) {
        Watch watch = watch(target, false, sentNanos);
        watch.missedProbe();
    }

    /** Something other than silence suggests that the peer has died. */
    void crashEvidence(PeerStart target, long nowNanos) {
        watch(target, false, nowNanos).crashEvidence();
    }

    /** The peer's machine refused a connection: that is a probe without an answer, and says more than silence. */
    void refused(PeerStart target, long nowNanos) {
        Watch watch = watch(target, false, nowNanos);
        watch.crashEvidence();
        watch.missedProbe();
    }

    /** Whether a peer has missed a probe, or seems to have crashed. */
    boolean hasDoubts() {
        return watches.values().stream().anyMatch(Watch::isDoubted);
    }

    /** Peers whose silence is suspicious. */
    List<PeerStart> suspicious(long nowNanos) {
        List<PeerStart> silent = new ArrayList<>();
        for (Watch watch : watches.values()) {
            if (watch.hasMissedProbe() && reaches(watch, config.phiSuspect(), nowNanos)) {
                silent.add(watch.target());
            }
        }
        return silent;
    }

    /** Whether the silence of a suspected peer convicts it; empty when this node does not watch it. */
    Optional<Boolean> convicts(PeerStart target, long nowNanos) {
        return Optional.ofNullable(watches.get(target.boot()))
                .map(watch -> watch.hasMissedProbe() && reaches(watch, config.phiConvict(), nowNanos));
    }

    /** What is known of the peer's silence; empty when this node does not watch it. */
    Optional<Silence> silence(PeerStart target, long nowNanos) {
        return Optional.ofNullable(watches.get(target.boot())).map(watch -> watch.silence(health.doubt(), nowNanos));
    }

    /** How long an answer may take before it is late, at least {@code leastNanos}: more in a network that was measured to be slow. */
    long patienceNanos(long leastNanos) {
        if (roundTrips.isEmpty()) {
            return leastNanos;
        }
        SampleWindow network = network();
        long usual = (long) (network.mean() * 5 / 4 + 4 * network.deviation());
        return Math.max(leastNanos, Math.min(usual, LONGEST_TIMEOUT_HEARTBEATS * config.heartbeatNanos()));
    }

    /** Usual time of a ping and its answer. */
    long usualRoundTripNanos() {
        return (long) network().mean();
    }

    /** What the round trips say of the network; the longest are of nodes that stood still and answered late. */
    private SampleWindow network() {
        SampleWindow known = network;
        if (known == null) {
            known = roundTrips.withoutLongest();
            network = known;
        }
        return known;
    }

    /** Takes out a time during which this node itself stood still. */
    void postpone(long nanos) {
        watches.values().forEach(watch -> watch.history().postpone(nanos));
    }

    private boolean reaches(Watch watch, double limit, long nowNanos) {
        return watch.hasCrashEvidence() || watch.phi(health.doubt(), nowNanos) >= limit;
    }

    private Watch watch(PeerStart target, boolean neighbour, long sinceNanos) {
        @Nullable Watch known = watches.get(target.boot());
        if (known != null) {
            return known;
        }
        Watch begun = new Watch(target, neighbour, new ArrivalHistory(expected(), sinceNanos));
        if (neighbour || watches.size() < MAX_DOUBTED) {
            watches.put(target.boot(), begun);
        }
        return begun;
    }

    /** What the neighbours' histories say of the network. */
    private ArrivalHistory.Bounds expected() {
        double mean = config.heartbeatNanos();
        double deviation = mean / EXPECTED_DIVISOR;
        Collection<ArrivalHistory> measured = watches.values().stream()
                .filter(Watch::isNeighbour)
                .map(Watch::history)
                .toList();
        if (!measured.isEmpty()) {
            mean = measured.stream().mapToDouble(ArrivalHistory::mean).average().orElse(mean);
            deviation = measured.stream()
                    .mapToDouble(ArrivalHistory::deviation)
                    .average()
                    .orElse(deviation);
        }
        return new ArrivalHistory.Bounds(
                mean, deviation, config.heartbeatNanos() / FLOOR_DIVISOR, LONGEST_HEARTBEATS * config.heartbeatNanos());
    }

    /** Each watched peer's silence now. */
    Map<BootId, Silence> all(long nowNanos) {
        Map<BootId, Silence> silences = new TreeMap<>();
        watches.forEach((boot, watch) -> silences.put(boot, watch.silence(health.doubt(), nowNanos)));
        return silences;
    }
}
