package dev.agora.core.node.metrics;

import dev.agora.core.bus.BusHealth;
import dev.agora.core.bus.PeerHealth;
import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.disk.DiskGauge;
import dev.agora.core.gossip.GossipCounters;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.push.Pushers;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.role.ClusterTotals;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * The sources from which the meters read their values. Each may be asked by any thread and answers at once.
 *
 * @param version of Agora
 * @param checks the checks of {@code /healthz/ready} by name, and whether each is well
 */
public record MeterSources(
        String version,
        Supplier<Map<String, Boolean>> checks,
        DiskGauge disk,
        Clients clients,
        Cluster cluster,
        Bus bus) {
    /**
     * The sources for deliveries, sessions, logins and pushes.
     *
     * @param sessions number of sessions by protocol
     * @param blocked number of blocks in force
     * @param certificateEnds when the first of the certificates expires that they may need
     */
    public record Clients(
            Deliveries deliveries,
            History history,
            ToLongFunction<String> sessions,
            LoginCounts logins,
            Pushers.Counts pushes,
            LongSupplier blocked,
            Supplier<Optional<Instant>> certificateEnds) {}

    /**
     * The sources for gossip, Raft and the store.
     *
     * @param totals as they were counted last; empty where there is no data
     */
    public record Cluster(
            Supplier<MembershipView> members,
            Supplier<GossipCounters> gossip,
            Supplier<LogStatus> log,
            Supplier<Optional<ClusterTotals>> totals) {}

    /** The sources for the bus. */
    public record Bus(
            ToLongFunction<BusCounter> counters, Supplier<List<PeerHealth>> peers, Supplier<BusHealth> health) {}
}
