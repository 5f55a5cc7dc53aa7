package dev.agora.core.node.metrics;

import dev.agora.core.bus.PeerHealth;
import dev.agora.core.membership.Member;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Gauges with one value for each node of the cluster. */
final class PeerMeters {
    private final MeterSources sources;
    private final MultiGauge raftLag;
    private final MultiGauge busLag;
    private final MultiGauge roundTrip;

    PeerMeters(MeterSources sources, MeterRegistry registry) {
        this.sources = sources;
        this.raftLag = gauge(Metric.RAFT_LAG, registry);
        this.busLag = gauge(Metric.BUS_LAG, registry);
        this.roundTrip = gauge(Metric.BUS_ROUND_TRIP, registry);
        refresh();
    }

    private static MultiGauge gauge(Metric metric, MeterRegistry registry) {
        return MultiGauge.builder(metric.id()).description(metric.meaning()).register(registry);
    }

    /** Takes note of nodes that came or went. */
    void refresh() {
        List<NodeId> replicas = replicas().map(Member::id).toList();
        List<NodeId> others = others().map(PeerHealth::node).toList();
        set(raftLag, replicas, this::entriesBehind);
        set(busLag, others, node -> of(node, PeerHealth::lag));
        set(
                roundTrip,
                others,
                node -> of(
                        node, peer -> peer.roundTrip().map(PeerMeters::seconds).orElse(Double.NaN)));
    }

    private static void set(MultiGauge gauge, List<NodeId> nodes, ToDoubleFunction<NodeId> value) {
        gauge.register(nodes.stream()
                .map(node -> MultiGauge.Row.of(Tags.of("node", node.toString()), node, value))
                .toList());
    }

    private Stream<Member> replicas() {
        return sources.cluster().members().get().members().stream()
                .filter(member -> member.hasReplica() && member.state() != MemberState.LEFT);
    }

    private Stream<PeerHealth> others() {
        return sources.bus().peers().get().stream().filter(peer -> peer.state() != PeerHealth.State.GONE);
    }

    private double entriesBehind(NodeId node) {
        // One that is down may have had entries that a recovery gave up. One that starts has not opened its store yet.
        long furthest = sources.cluster().members().get().live().stream()
                .filter(Member::hasReplica)
                .mapToLong(PeerMeters::applied)
                .max()
                .orElse(0);
        return replicas()
                .filter(member ->
                        member.id().equals(node) && !(member.metadata().isStarting() && applied(member) == 0))
                .mapToDouble(member -> Math.max(0, furthest - applied(member)))
                .findFirst()
                .orElse(Double.NaN);
    }

    private static long applied(Member member) {
        return member.metadata().appliedIndex();
    }

    private double of(NodeId node, ToDoubleFunction<PeerHealth> value) {
        return others().filter(peer -> peer.node().equals(node))
                .mapToDouble(value)
                .findFirst()
                .orElse(Double.NaN);
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }
}
