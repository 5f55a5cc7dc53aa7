package dev.agora.core.node.metrics;

import dev.agora.core.bus.engine.BusCounter;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.gossip.GossipCounters;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.Quorum;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.role.ClusterTotals;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The Micrometer meters of one node, bound to their sources. Making them loads some hundred classes, so they are made
 * when somebody asks.
 */
final class Meters implements AutoCloseable {
    private static final Duration[] BUCKETS = Stream.of(1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000)
            .map(Duration::ofMillis)
            .toArray(Duration[]::new);

    /** Meters of Micrometer that take a millisecond each to read and tell what others tell too. */
    private static final String COSTLY = "jvm.threads.states";

    /** Protocols that have sessions. */
    private static final List<String> PROTOCOLS = List.of("imap", "jmap");

    private static final Map<Metric, BusCounter> BUS_COUNTERS = Map.of(
            Metric.BUS_PUBLISHED, BusCounter.PUBLISHED,
            Metric.BUS_DELIVERED, BusCounter.DELIVERED,
            Metric.BUS_PUBLISH_FAILED, BusCounter.PUBLISH_FAILED,
            Metric.BUS_GAPS, BusCounter.GAPS,
            Metric.BUS_REPAIRED, BusCounter.REPAIRED,
            Metric.BUS_RESYNCS, BusCounter.RESYNCS,
            Metric.BUS_REFUSED, BusCounter.REFUSED,
            Metric.BUS_UNPROVEN, BusCounter.UNPROVEN,
            Metric.BUS_OVERFLOWS, BusCounter.OVERFLOWS,
            Metric.BUS_DROPPED, BusCounter.DROPPED);

    private static final Map<String, ToLongFunction<GossipCounters>> DATAGRAMS = Map.of(
            "opened", GossipCounters::opened,
            "refused", GossipCounters::refused,
            "malformed", GossipCounters::malformed,
            "replayed", GossipCounters::replayed,
            "stranger", GossipCounters::strangers,
            "overflowed", GossipCounters::overflowed);

    private final CompositeMeterRegistry registry = new CompositeMeterRegistry();
    private final PrometheusMeterRegistry prometheus = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final JvmGcMetrics collections = new JvmGcMetrics();
    /** Each meter is given these as the object that it belongs to, of which Micrometer keeps only a weak reference. */
    private final MeterSources sources;

    private final PeerMeters peers;
    private final CoordinatorMeters coordinator;

    /** Binds them, for Prometheus and for {@code others}, which are closed with them. */
    Meters(MeterSources sources, List<MeterRegistry> others) {
        this.sources = sources;
        registry.add(prometheus);
        others.forEach(registry::add);
        registry.config().meterFilter(MeterFilter.denyNameStartsWith(COSTLY));
        this.peers = new PeerMeters(sources, registry);
        this.coordinator = new CoordinatorMeters(sources.bus().health(), registry);
        node();
        clients(sources.clients());
        MeterSources.Cluster cluster = sources.cluster();
        cluster(cluster.members(), cluster.log(), cluster.gossip());
        total(Metric.ACCOUNTS, ClusterTotals::accounts);
        total(Metric.MESSAGES, ClusterTotals::messages);
        total(Metric.MAIL_SIZE, ClusterTotals::octets);
        total(Metric.NEARLY_FULL, ClusterTotals::nearlyFull);
        bus(sources.bus());
        List.of(
                        new JvmMemoryMetrics(),
                        new JvmThreadMetrics(),
                        collections,
                        new UptimeMetrics(),
                        new FileDescriptorMetrics())
                .forEach(binder -> binder.bindTo(registry));
    }

    /** All of them in Prometheus' text format. */
    String scrape() {
        coordinator.refresh();
        return prometheus.scrape();
    }

    /** Takes note of nodes that came or went, and of the coordinator's readings. */
    void refresh() {
        coordinator.refresh();
        peers.refresh();
    }

    private void node() {
        gauge(Metric.BUILD_INFO, sources.version(), () -> 1);
        Supplier<Map<String, Boolean>> checks = sources.checks();
        checks.get()
                .keySet()
                .forEach(check ->
                        gauge(Metric.HEALTHY, check, () -> truth(checks.get().getOrDefault(check, false))));
        gauge(Metric.DISK_FREE, "", () -> disk(DiskSpace::freeBytes));
        gauge(Metric.DISK_SIZE, "", () -> disk(DiskSpace::totalBytes));
        counter(Metric.PROCESSOR_TIME, "", Meters::processorSeconds);
    }

    private static double processorSeconds() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(time -> time.toMillis() / 1000.0)
                .orElse(Double.NaN);
    }

    private double disk(ToLongFunction<DiskSpace> part) {
        try {
            return part.applyAsLong(sources.disk().read());
        } catch (IOException unreadable) {
            return Double.NaN; // The disk guard has logged it.
        }
    }

    private void clients(MeterSources.Clients clients) {
        Deliveries deliveries = clients.deliveries();
        for (Deliveries.Outcome outcome : Deliveries.Outcome.values()) {
            counter(Metric.DELIVERIES, word(outcome), () -> deliveries.count(outcome));
        }
        Timer delivery = timer(Metric.DELIVERY_TIME);
        deliveries.latencies().onRecorded(micros -> delivery.record(micros, TimeUnit.MICROSECONDS));
        Timer notification = timer(Metric.NOTIFICATION_TIME);
        clients.history().notifications().onRecorded(micros -> notification.record(micros, TimeUnit.MICROSECONDS));
        for (String protocol : PROTOCOLS) {
            gauge(Metric.SESSIONS, protocol, () -> clients.sessions().applyAsLong(protocol));
        }
        counter(Metric.LOGINS, "accepted", clients.logins().accepted()::sum);
        counter(Metric.LOGINS, "denied", clients.logins().denied()::sum);
        counter(Metric.LOGINS, "unavailable", clients.logins().unavailable()::sum);
        counter(Metric.PUSHES, "taken", clients.pushes().taken()::sum);
        counter(Metric.PUSHES, "failed", clients.pushes().failed()::sum);
        gauge(Metric.BLOCKED_ADDRESSES, "", clients.blocked()::getAsLong);
        gauge(
                Metric.CERTIFICATE_EXPIRY,
                "",
                () -> clients.certificateEnds()
                        .get()
                        .map(end -> (double) end.getEpochSecond())
                        .orElse(Double.NaN));
    }

    private void cluster(Supplier<MembershipView> members, Supplier<LogStatus> log, Supplier<GossipCounters> gossip) {
        for (MemberState state : MemberState.values()) {
            gauge(Metric.MEMBERS, word(state), () -> count(members.get().members(), state));
        }
        for (LogStatus.Role role : LogStatus.Role.values()) {
            gauge(Metric.RAFT_ROLE, word(role), () -> truth(log.get().role() == role));
        }
        gauge(Metric.RAFT_TERM, "", () -> log.get().term());
        gauge(Metric.RAFT_APPLIED, "", () -> log.get().appliedIndex());
        gauge(Metric.RAFT_SPARE_VOTERS, "", () -> spareVoters(log.get().voters(), members.get()));
        DATAGRAMS.forEach(
                (outcome, count) -> counter(Metric.GOSSIP_DATAGRAMS, outcome, () -> count.applyAsLong(gossip.get())));
    }

    private void total(Metric metric, ToDoubleFunction<ClusterTotals> part) {
        gauge(
                metric,
                "",
                () -> sources.cluster().totals().get().map(part::applyAsDouble).orElse(Double.NaN));
    }

    private static long count(List<Member> members, MemberState state) {
        return members.stream().filter(member -> member.state() == state).count();
    }

    private static double spareVoters(List<NodeId> voters, MembershipView members) {
        return voters.isEmpty() ? Double.NaN : Quorum.of(voters, members).spare();
    }

    private void bus(MeterSources.Bus bus) {
        gauge(Metric.COORDINATOR_UP, "", () -> truth(bus.health().get().isUp()));
        BUS_COUNTERS.forEach(
                (metric, counter) -> counter(metric, "", () -> bus.counters().applyAsLong(counter)));
    }

    private static double truth(boolean is) {
        return is ? 1 : 0;
    }

    private void gauge(Metric metric, String label, DoubleSupplier value) {
        // Of this ending, Prometheus' client keeps only what stands behind a dot.
        Gauge.builder(metric.id().replace("_info", ".info"), sources, from -> value.getAsDouble())
                .description(metric.meaning())
                .tags(labels(metric, label))
                .register(registry);
    }

    private void counter(Metric metric, String label, DoubleSupplier value) {
        FunctionCounter.builder(metric.id(), sources, from -> value.getAsDouble())
                .description(metric.meaning())
                .tags(labels(metric, label))
                .register(registry);
    }

    private Timer timer(Metric metric) {
        return Timer.builder(metric.id())
                .description(metric.meaning())
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }

    private static String[] labels(Metric metric, String value) {
        return metric.label().isEmpty() ? new String[0] : new String[] {metric.label(), value};
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void close() {
        collections.close();
        registry.close();
    }
}
