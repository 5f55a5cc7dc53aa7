package dev.agora.core.bus.engine;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Coalesces Resyncs into one Reread. The Reread follows after a random pause of 0.25 to 1.25 heartbeats, so that a
 * rolling restart causes no storm of reads. Confined to the bus lane.
 */
final class Resyncs {
    private final long heartbeatNanos;
    private final RandomSource random;
    private final Effects effects;
    private final SortedSet<NodeId> origins = new TreeSet<>();
    private long dueNanos;

    Resyncs(long heartbeatNanos, RandomSource random, Effects effects) {
        this.heartbeatNanos = heartbeatNanos;
        this.random = random;
        this.effects = effects;
    }

    void resync(NodeId origin, String reason, long nowNanos) {
        if (origins.isEmpty()) {
            dueNanos = nowNanos + heartbeatNanos / 4 + (long) (random.fraction() * heartbeatNanos);
        }
        origins.add(origin);
        effects.add(new ReceiveEffect.Resync(origin, reason));
    }

    /** Whether no Reread is to come. */
    boolean isQuiet() {
        return origins.isEmpty();
    }

    void tick(long nowNanos) {
        if (!origins.isEmpty() && nowNanos - dueNanos >= 0) {
            effects.add(new ReceiveEffect.Reread(Collections.unmodifiableSortedSet(new TreeSet<>(origins))));
            origins.clear();
        }
    }
}
