package dev.agora.core.bus;

import dev.agora.core.bus.PeerDiagnosis.Surroundings;
import dev.agora.core.bus.engine.MemberFact;
import dev.agora.core.bus.engine.PeerView;
import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A fault between two live nodes that neither membership nor the health of a coordinator shows. Pure. */
enum PeerFault {
    /** The peer does not answer node RPC. */
    NO_CALLS(15),
    /** This node's own settings choose a coordinator that does not reach the peer's. */
    OVERRIDE(15),
    /** Frames must be fetched. A start or a switch may cause that, and each time is remembered for ten heartbeats. */
    LOSS(30);

    /** A start takes its time, however short the heartbeat is. */
    private static final long SHORTEST_BEAT_NANOS = Duration.ofSeconds(1).toNanos();

    private final int beats;

    PeerFault(int beats) {
        this.beats = beats;
    }

    /** The fault that a peer shows now; empty also when membership, a coordinator or the peer itself tells of it. */
    static Optional<PeerFault> of(PeerView view, Surroundings around) {
        if (view.standing() != MemberFact.Standing.LIVE) {
            return Optional.empty();
        }
        if (view.boot() == null || !view.helloTrouble().isEmpty()) {
            return Optional.of(NO_CALLS);
        }
        if (PeerDiagnosis.differing(around, false).isPresent()) {
            return Optional.of(OVERRIDE).filter(_ -> around.here().isOverride());
        }
        if (around.here().state().isNotUp() || around.there().state().isNotUp()) {
            return Optional.empty();
        }
        return Optional.of(LOSS).filter(_ -> view.gapSinceNanos().isPresent() || PeerDiagnosis.isLossy(view, around));
    }

    /** Whether it has lasted longer than a start or a switch explains. */
    boolean isLasting(long sinceNanos, Surroundings around) {
        return around.nowNanos() - sinceNanos >= beats * Math.max(SHORTEST_BEAT_NANOS, around.heartbeatNanos());
    }

    /** Cause and remedy. All nodes that suffer from one cause use the same words, so that it is shown once. */
    String words(List<NodeId> peers) {
        return switch (this) {
            case NO_CALLS ->
                "node RPC to " + peers.stream().map(peer -> "node " + peer).collect(Collectors.joining(", "))
                        + " fails although gossip arrives: let TCP pass to cluster.rpc-port there, large packets too (MTU)";
            case OVERRIDE ->
                "coordinator.override chooses another coordinator than other nodes use, so notifications are late:"
                        + " remove it and restart, or choose one for all with 'agora coordinator set'";
            case LOSS ->
                "the coordinator is up but notifications keep coming late or not at all, so they are fetched by node RPC:"
                        + " check that all nodes reach the same broker, that its servers reach each other, and its limits;"
                        + " without a broker, check the way to cluster.bus-port. 'agora cluster status' shows whose they are";
        };
    }
}
