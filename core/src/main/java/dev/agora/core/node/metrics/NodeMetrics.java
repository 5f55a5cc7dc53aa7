package dev.agora.core.node.metrics;

import dev.agora.core.model.NodeId;
import dev.agora.core.role.LocalTask;
import dev.agora.core.runtime.Lane;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures one node: closes the steps of its {@link History}, answers Prometheus, and posts to an OpenTelemetry collector. The meters are confined to the lane
 * {@code metrics}, which makes them when somebody asks first. Safe for all threads.
 */
public final class NodeMetrics implements AutoCloseable {
    /** A node that has just started has better things to do than to make meters for a collector. */
    private static final Duration PUSH_DELAY = Duration.ofSeconds(20);

    /** Prometheus waits no longer. */
    private static final long SCRAPE_SECONDS = 10;

    private final MeterSources sources;
    private final Lane lane = new Lane("metrics");
    private Supplier<Optional<MeterRegistry>> outlet = Optional::empty;
    private @Nullable Meters meters;

    private NodeMetrics(MeterSources sources) {
        this.sources = sources;
    }

    /** Begins to measure. */
    public static NodeMetrics start(MeterSources sources) {
        NodeMetrics metrics = new NodeMetrics(sources);
        var _ = metrics.lane.every(History.STEP, metrics::step);
        return metrics;
    }

    /** Posts all metrics to an OpenTelemetry collector regularly, from soon on; to be called before anybody reads them. */
    public void push(URI collector, NodeId node, LocalTask task) {
        lane.execute(() -> outlet = () -> OtlpOutlet.open(collector, node, task::run));
        var _ = lane.after(PUSH_DELAY, this::made);
    }

    /**
     * All metrics in Prometheus' text format. Blocks. Written by the lane's thread, since on a virtual one the JDK's {@code BufferedWriter} grows by one character
     * at a time, which takes five times as long as all the rest.
     */
    String scrape() {
        return CompletableFuture.supplyAsync(() -> made().scrape(), lane::execute)
                .orTimeout(SCRAPE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private Meters made() {
        Meters present = meters;
        if (present == null) {
            present = new Meters(sources, outlet.get().stream().toList());
            meters = present;
        }
        return present;
    }

    private void step() {
        sources.clients().history().step(sources.clients().deliveries().latencies());
        if (meters != null) {
            meters.refresh();
        }
    }

    /** Ends the lane, then posts a last time where there is a collector, which has 4 seconds for it. */
    @Override
    public void close() {
        lane.close();
        if (meters != null) {
            meters.close();
        }
    }
}
