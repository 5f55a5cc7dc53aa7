package dev.agora.core.security;

import dev.agora.core.model.NodeId;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts one client's failures of one kind, by {@link FailureSpan}. Of two counts for one span the larger holds.
 * Forgiven failures are remembered, so that they do not count when a peer reports them again. Keeps at most
 * {@value #MOST_SPANS} spans and drops the oldest first. Pure; confined to its owner.
 */
final class ClientFailures {
    /** Most spans remembered; that many fit one event. */
    static final int MOST_SPANS = 1_024;

    private static final int HALF = 32;
    private static final long LOW = 0xFFFF_FFFFL;

    private final NavigableMap<FailureSpan, Count> spans = new TreeMap<>();
    /** To which failures on this node are added; null when the next one begins another. */
    private @Nullable FailureSpan open;

    /** One more failure on this node; begins a span when there is none, the last one is {@code spanMillis} old, or the clock was set back. */
    void failed(NodeId self, long spanMillis, long nowMillis) {
        FailureSpan span = open;
        if (span == null
                || !spans.containsKey(span)
                || nowMillis < span.beginMillis()
                || nowMillis - span.beginMillis() >= spanMillis) {
            span = unused(self, nowMillis);
            open = span;
        }
        take(span, count(span) + 1);
    }

    /** A span has this count, or already a larger one; see {@link #counts}. */
    void take(FailureSpan span, long count) {
        Count known = spans.computeIfAbsent(span, _ -> new Count());
        known.told = Math.max(known.told, Math.min(count & LOW, Integer.MAX_VALUE));
        known.madeUp = Math.max(known.madeUp, Math.min(count >>> HALF, known.told));
        known.forgiven = Math.max(known.forgiven, known.madeUp);
        if (spans.size() > MOST_SPANS) {
            spans.pollFirstEntry();
        }
    }

    /** Forgets the spans before the window; those ahead, as after the clock was set back, wait for their time. */
    void expire(long windowMillis, long nowMillis) {
        spans.keySet().removeIf(span -> span.isBefore(windowMillis, nowMillis));
    }

    /** Failures in the spans within the window, without those forgiven. */
    long total(long windowMillis, long nowMillis) {
        long total = 0;
        for (var entry : spans.entrySet()) {
            if (entry.getKey().isWithin(windowMillis, nowMillis)) {
                total += entry.getValue().told - entry.getValue().forgiven;
            }
        }
        return total;
    }

    /**
     * Counts of the spans within the window in which a failure still counts or was made up for: all failures in the lower half, and in
     * the upper one how many count no more, after a good login or a block.
     */
    NavigableMap<FailureSpan, Long> counts(long windowMillis, long nowMillis) {
        NavigableMap<FailureSpan, Long> counts = new TreeMap<>();
        spans.forEach((span, count) -> {
            if ((count.told > count.forgiven || count.madeUp > 0) && span.isWithin(windowMillis, nowMillis)) {
                counts.put(span, count.forgiven << HALF | count.told);
            }
        });
        return counts;
    }

    /** A good login makes up for so many failures on this node, the latest ones. */
    void makeUp(NodeId self, long failures) {
        long left = failures;
        for (var entry : spans.descendingMap().entrySet()) {
            Count count = entry.getValue();
            if (entry.getKey().node().equals(self)) {
                long some = Math.min(left, count.told - count.forgiven);
                count.forgiven += some;
                count.madeUp += some;
                left -= some;
            }
        }
    }

    /** What is known of the spans that began up to that time does not count any more; failures from now on are told as another span's. */
    void forgive(long untilMillis) {
        spans.forEach((span, count) -> {
            if (span.beginMillis() <= untilMillis) {
                count.forgiven = count.told;
            }
        });
        open = null;
    }

    /** Number of spans. */
    int size() {
        return spans.size();
    }

    private long count(FailureSpan span) {
        Count known = spans.get(span);
        return known == null ? 0 : known.told;
    }

    /** A span that begins now, or within the same millisecond as another one right after it. */
    private FailureSpan unused(NodeId self, long nowMillis) {
        FailureSpan span = new FailureSpan(self, nowMillis);
        while (spans.containsKey(span)) {
            span = new FailureSpan(self, span.beginMillis() + 1);
        }
        return span;
    }

    /** The failures within one span. */
    private static final class Count {
        private long told;
        private long forgiven;
        private long madeUp;
    }
}
