package dev.agora.core.node.admin;

import dev.agora.core.admin.web.HealthCheck;
import dev.agora.core.bus.ClusterBus;
import dev.agora.core.config.AgoraConfig;
import dev.agora.core.model.Release;
import dev.agora.core.node.metrics.MeterSources;
import dev.agora.core.node.metrics.NodeMetrics;
import dev.agora.core.node.replica.Replication;
import dev.agora.core.node.security.NodeSecurity;
import dev.agora.core.role.ClusterTotals;
import dev.agora.core.role.TaskName;
import dev.agora.core.runtime.Closing;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Connects a node's metrics to the counters of its parts. */
final class MetricsSetup {
    private MetricsSetup() {}

    static NodeMetrics start(
            AgoraConfig config, Closing closing, Administration.Parts parts, Supplier<List<HealthCheck>> health) {
        Replication replication = parts.replication();
        MeterSources sources = new MeterSources(
                Release.VERSION,
                () -> checks(health),
                replication.disk().gauge(),
                clients(parts),
                new MeterSources.Cluster(
                        replication.membership()::view,
                        replication.membership()::counters,
                        replication.raft()::status,
                        () -> replication.glance(ClusterTotals::last).flatMap(totals -> totals)),
                bus(parts.status().bus()));
        NodeMetrics metrics = closing.add("metrics", NodeMetrics.start(sources));
        config.metrics()
                .otlpUrl()
                .ifPresent(collector -> parts.roles()
                        .addLocal(TaskName.METRICS_PUSH)
                        .ifPresent(task -> metrics.push(collector, replication.node(), task)));
        return metrics;
    }

    private static Map<String, Boolean> checks(Supplier<List<HealthCheck>> health) {
        return health.get().stream()
                .collect(Collectors.toMap(
                        check -> check.name(), check -> check.trouble().isEmpty()));
    }

    private static MeterSources.Clients clients(Administration.Parts parts) {
        NodeSecurity security = parts.security();
        return new MeterSources.Clients(
                parts.services().delivery(),
                parts.history(),
                parts.status().sessions()::count,
                security.logins(),
                parts.services().pushers().counts(),
                security.blocking()::count,
                security::firstCertificateEnd);
    }

    private static MeterSources.Bus bus(ClusterBus bus) {
        return new MeterSources.Bus(bus.counters()::of, bus::peers, bus::health);
    }
}
