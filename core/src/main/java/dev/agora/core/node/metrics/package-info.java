/**
 * A node's metrics for Prometheus and OpenTelemetry, and its recent history for the web interface. Called by
 * {@code node}; the only place that knows Micrometer. Read {@link dev.agora.core.node.metrics.Metric} first.
 */
@NullMarked
package dev.agora.core.node.metrics;

import org.jspecify.annotations.NullMarked;
