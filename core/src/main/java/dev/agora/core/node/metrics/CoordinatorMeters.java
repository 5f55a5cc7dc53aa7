package dev.agora.core.node.metrics;

import dev.agora.core.bus.BusHealth;
import dev.agora.spi.Reading;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One meter for each reading that the coordinator gave last; confined to the lane {@code metrics}. The name of a reading is the value of a label, so no
 * plug-in can collide with a metric of the node. A meter goes with its reading, so ever new names do not add up.
 */
final class CoordinatorMeters {
    private final Supplier<BusHealth> health;
    private final MeterRegistry registry;
    private final Map<Key, Meter> meters = new HashMap<>();

    /** Published to the thread that posts to a collector. */
    private volatile Map<Key, Double> values = Map.of();

    CoordinatorMeters(Supplier<BusHealth> health, MeterRegistry registry) {
        this.health = health;
        this.registry = registry;
        refresh();
    }

    /** Asks the coordinator once, and adds and removes meters to match. */
    void refresh() {
        values = health.get().readings().stream()
                .collect(Collectors.toUnmodifiableMap(
                        each -> new Key(each.name(), each.kind()), Reading::value, (first, _) -> first));
        meters.forEach((key, meter) -> {
            if (!values.containsKey(key)) {
                registry.remove(meter);
            }
        });
        meters.keySet().retainAll(values.keySet());
        values.keySet().forEach(key -> meters.computeIfAbsent(key, this::register));
    }

    private Meter register(Key key) {
        return switch (key.kind()) {
            case COUNTER ->
                FunctionCounter.builder(
                                Metric.COORDINATOR_COUNTER.id(), this, from -> from.values.getOrDefault(key, 0.0))
                        .description(Metric.COORDINATOR_COUNTER.meaning())
                        .tag(Metric.COORDINATOR_COUNTER.label(), key.name())
                        .register(registry);
            case GAUGE ->
                Gauge.builder(Metric.COORDINATOR_GAUGE.id(), this, from -> from.values.getOrDefault(key, Double.NaN))
                        .description(Metric.COORDINATOR_GAUGE.meaning())
                        .tag(Metric.COORDINATOR_GAUGE.label(), key.name())
                        .register(registry);
        };
    }

    private record Key(String name, Reading.Kind kind) {}
}
