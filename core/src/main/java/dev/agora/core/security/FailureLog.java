package dev.agora.core.security;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the {@link FailureCounters} of each kind. Safe for all threads by one lock. */
final class FailureLog {
    private static final Logger log = LoggerFactory.getLogger(FailureLog.class);

    private final Duration window;
    private final WallClock clock;
    private final Map<FailureKind, FailureCounters> counters = new EnumMap<>(FailureKind.class);
    /** Nodes whose clocks were found to be wrong, so that each is said once. */
    private final Set<NodeId> ahead = new HashSet<>();

    FailureLog(NodeId self, Duration window, WallClock clock) {
        this.window = window;
        this.clock = clock;
        for (FailureKind kind : FailureKind.values()) {
            counters.put(kind, new FailureCounters(self, window));
        }
    }

    /** One more failure on this node. */
    synchronized Report failed(FailureKind kind, String client) {
        long now = clock.millis();
        FailureCounters ofKind = counters(kind);
        ofKind.failed(client, now);
        return new Report(keys(kind.key(client), ofKind.own(client, now)), ofKind.total(client, now));
    }

    /** A good login makes up for so many failed ones of a client on this node; the result is to be told to the others. */
    synchronized Map<String, Long> madeUp(String client, long failures) {
        FailureCounters ofKind = counters(FailureKind.LOGIN);
        ofKind.makeUp(client, failures);
        return keys(FailureKind.LOGIN.key(client), ofKind.own(client, clock.millis()));
    }

    /** The counts of a client's failed logins on other nodes. */
    synchronized Map<FailureSpan, Long> loginsElsewhere(String client) {
        return counters(FailureKind.LOGIN).others(client, clock.millis());
    }

    /** Another node told counts under their keys; those without a span, of versions before, are passed over. */
    synchronized void told(Map<String, Long> counts) {
        long now = clock.millis();
        counts.forEach((key, count) -> FailureSpan.read(key).ifPresent(told -> take(told, count, now)));
    }

    /**
     * Counts on all nodes under their keys, for a node that asks: of the clients whose {@link FailureKind#key} comes after {@code name}, in
     * ascending order. Ends behind the client with whom {@code mostEntries} are reached; empty when none follows.
     */
    synchronized Map<String, Long> after(String name, int mostEntries) {
        NavigableMap<String, Map<FailureSpan, Long>> first = new TreeMap<>();
        for (FailureKind kind : FailureKind.values()) {
            kind.clientAt(name).ifPresent(last -> first.putAll(page(kind, last, mostEntries)));
        }
        Map<String, Long> counts = new LinkedHashMap<>();
        for (var client : first.entrySet()) {
            if (counts.size() >= mostEntries) {
                break;
            }
            counts.putAll(keys(client.getKey(), client.getValue()));
        }
        return counts;
    }

    /** A page of one kind alone. Logins wait for this lock, so the table is not sorted for it. */
    private Map<String, Map<FailureSpan, Long>> page(FailureKind kind, String after, int mostEntries) {
        long now = clock.millis();
        Map<String, Map<FailureSpan, Long>> page = new HashMap<>();
        Iterator<String> clients = counters(kind).clientsAfter(after).iterator();
        for (int entries = 0; entries < mostEntries && clients.hasNext(); ) {
            String client = clients.next();
            Map<FailureSpan, Long> spans = counters(kind).counts(client, now);
            if (!spans.isEmpty()) {
                page.put(kind.key(client), spans);
                entries += spans.size();
            }
        }
        return page;
    }

    /** The clients that have failures in the window, in no order. */
    synchronized List<FailureCount> counts() {
        long now = clock.millis();
        FailureCounters logins = counters(FailureKind.LOGIN);
        FailureCounters errors = counters(FailureKind.PROTOCOL);
        return Stream.concat(logins.clients().stream(), errors.clients().stream())
                .distinct()
                .map(client -> new FailureCount(client, logins.total(client, now), errors.total(client, now)))
                .filter(count -> count.logins() + count.protocolErrors() > 0)
                .toList();
    }

    /** Forgets the failures of a client. */
    void forgive(String client) {
        forgive(client, Long.MAX_VALUE);
    }

    /** The same for the spans that began up to that time. */
    synchronized void forgive(String client, long untilMillis) {
        counters.values().forEach(ofKind -> ofKind.forgive(client, untilMillis));
    }

    private void take(FailureSpan.Told told, long count, long nowMillis) {
        FailureSpan span = told.span();
        if (!span.isAhead(window.toMillis(), nowMillis)) {
            ahead.remove(span.node());
            counters(told.kind()).told(told.client(), span, count, nowMillis);
        } else if (ahead.add(span.node())) {
            log.warn(
                    "failures of {} on node {} at {} are not counted: this node's clock shows {}, which is earlier by more than "
                            + "security.window, {}; set the clocks of both nodes right",
                    told.client(),
                    span.node(),
                    Instant.ofEpochMilli(span.beginMillis()),
                    Instant.ofEpochMilli(nowMillis),
                    window);
        }
    }

    private FailureCounters counters(FailureKind kind) {
        return Objects.requireNonNull(counters.get(kind), () -> "no counters of " + kind);
    }

    private static Map<String, Long> keys(String name, Map<FailureSpan, Long> counts) {
        Map<String, Long> keys = new LinkedHashMap<>();
        counts.forEach((span, count) -> keys.put(span.key(name), count));
        return keys;
    }

    /**
     * A client's counts after one more failure.
     *
     * @param own counts of this client's spans on this node, to be told to the others
     * @param total failures of the client on all nodes in the window
     */
    record Report(Map<String, Long> own, long total) {}
}
