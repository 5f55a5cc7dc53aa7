package dev.agora.core.bus.engine;

import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The receiving half of the bus: {@code (state, event, now) → effects}. Pure; confined to the bus lane. Invariants, checked by the simulation
 * after every step:
 *
 * <ol>
 *   <li>The sequences delivered of one start of one origin grow, one by one; a number is left out only after a Resync of that origin.
 *   <li>Nothing is delivered of a start that did not prove that it runs, nor what it published before its baseline.
 *   <li>An event is delivered, or a Resync of its origin comes after it was published; also when its origin died before publishing it.
 *   <li>What is held, unproven or kept for peers stays within {@link BusBounds}.
 *   <li>To each node at most one hello, and one fetch for each origin, are under way.
 *   <li>Each Resync is followed by one Reread that names its origin within 1.5 heartbeats.
 *   <li>A gap is mended or given up within 2.5 heartbeats of its last progress.
 * </ol>
 */
public final class ReceivingEngine {
    private static final int UNPROVEN_HEARTBEATS = 10;
    /** A longer rest could hide that this node stood still. */
    private static final long LONGEST_REST_NANOS = 1_000_000_000L;

    private final long heartbeatNanos;
    private final Effects effects = new Effects();
    private final Unproven unproven;
    private final FrameRings rings;
    private final Resyncs resyncs;
    private final ReceivingParts parts;
    private final Map<NodeId, OriginRow> rows = new TreeMap<>();
    /** When the last tick came, or the last standstill ended. */
    private long lastTickNanos;

    private long restNanos;

    /** An engine that knows nobody yet. */
    public ReceivingEngine(long heartbeatNanos, BusBounds bounds, RandomSource random) {
        this.heartbeatNanos = heartbeatNanos;
        this.unproven = new Unproven(bounds);
        this.rings = new FrameRings(bounds);
        this.resyncs = new Resyncs(heartbeatNanos, random, effects);
        this.parts =
                new ReceivingParts(heartbeatNanos, bounds, random, effects, resyncs, unproven, rings, this::candidates);
    }

    /** Advances by one event; returns what the driver shall do, in this order. */
    public List<ReceiveEffect> step(ReceiveEvent event, long nowNanos) {
        wake(nowNanos);
        switch (event) {
            case ReceiveEvent.Came came -> came(came.frame(), nowNanos);
            case ReceiveEvent.Told told -> rowsOf(told.node()).forEach(row -> row.called(told, nowNanos));
            case ReceiveEvent.HelloAnswered answer ->
                rowsOf(answer.node()).forEach(row -> row.helloAnswered(answer, nowNanos));
            case ReceiveEvent.HelloFailed failed -> rowsOf(failed.node()).forEach(row -> row.helloFailed(failed));
            case ReceiveEvent.Fetched answer ->
                rowsOf(answer.fetch().origin()).forEach(row -> row.fetched(answer, nowNanos));
            case ReceiveEvent.FetchFailed failed ->
                rowsOf(failed.fetch().origin()).forEach(row -> row.fetchFailed(failed, nowNanos));
            case ReceiveEvent.Members members -> members(members.facts(), nowNanos);
            case ReceiveEvent.MaybeMissed _ -> rows.values().forEach(row -> row.maybeMissed(nowNanos));
            case ReceiveEvent.TruthReplaced replaced -> resyncs.resync(replaced.self(), replaced.why(), nowNanos);
            case ReceiveEvent.Tick tick -> tick(tick.position(), nowNanos);
        }
        return effects.drain();
    }

    /** How long after the last tick the next one is needed: up to a heartbeat when nothing was under way, until the next step or until this node publishes. */
    public long restNanos() {
        return restNanos;
    }

    /** The frames kept for peers; read only. */
    public FrameRings rings() {
        return rings;
    }

    /** Highest epoch seen of a node in another start than the given one; 0 when none. */
    public long epochBeside(NodeId node, BootId boot) {
        OriginRow row = rows.get(node);
        return row == null ? 0 : row.epochBeside(boot);
    }

    /** What is known of each other node, in ascending order of node id. */
    public List<PeerView> views() {
        return rows.values().stream().map(OriginRow::view).toList();
    }

    /** Frames held until their boot id is proven; for the simulation, which checks the bound. */
    int unprovenFrames() {
        return unproven.size();
    }

    private List<OriginRow> rowsOf(NodeId node) {
        OriginRow row = rows.get(node);
        return row == null ? List.of() : List.of(row);
    }

    private void came(Frame frame, long nowNanos) {
        OriginRow row = rows.get(frame.origin());
        if (row != null && row.counts(frame.boot())) {
            row.came(frame, nowNanos);
        } else if (row != null && row.isPast(frame)) {
            row.refused();
        } else {
            effects.count(BusCounter.UNPROVEN, unproven.hold(frame, nowNanos));
            rowsOf(frame.origin()).forEach(known -> known.inDoubt(nowNanos));
        }
    }

    private void members(List<MemberFact> facts, long nowNanos) {
        for (MemberFact fact : facts) {
            if (fact.standing() != MemberFact.Standing.LEFT || rows.containsKey(fact.node())) {
                rows.computeIfAbsent(fact.node(), node -> new OriginRow(parts, node))
                        .member(fact, nowNanos);
            }
        }
        Set<NodeId> present = facts.stream()
                .filter(fact -> fact.standing() != MemberFact.Standing.LEFT)
                .map(MemberFact::node)
                .collect(Collectors.toSet());
        for (NodeId node : List.copyOf(rows.keySet())) {
            if (!present.contains(node)) {
                forget(node, nowNanos);
            }
        }
    }

    private void forget(NodeId node, long nowNanos) {
        OriginRow row = rows.get(node);
        if (row != null) {
            row.member(
                    new MemberFact(node, new BootId(0, 0), MemberFact.Standing.LEFT, 0, "is no member any more"),
                    nowNanos);
            rows.remove(node);
            rings.forget(node);
        }
    }

    /** Ends a rest. After a standstill of this node its repairs get the time that it did not run, whichever event comes first. */
    private void wake(long nowNanos) {
        long pauseNanos = nowNanos - lastTickNanos;
        if (lastTickNanos != 0 && pauseNanos - restNanos > heartbeatNanos / 2) {
            rows.values().forEach(row -> row.postpone(pauseNanos, nowNanos));
            lastTickNanos = nowNanos;
        }
        restNanos = Math.min(restNanos, nowNanos - lastTickNanos);
    }

    private void tick(long position, long nowNanos) {
        lastTickNanos = nowNanos;
        rows.values().forEach(row -> row.tick(position, rows.size(), nowNanos));
        resyncs.tick(nowNanos);
        effects.count(BusCounter.UNPROVEN, unproven.expire(nowNanos - UNPROVEN_HEARTBEATS * heartbeatNanos));
        boolean isQuiet = resyncs.isQuiet() && rows.values().stream().allMatch(OriginRow::isQuiet);
        restNanos = isQuiet ? Math.min(heartbeatNanos, LONGEST_REST_NANOS) : 0;
    }

    private List<NodeId> candidates(NodeId origin) {
        List<NodeId> after = new ArrayList<>();
        List<NodeId> before = new ArrayList<>();
        rows.forEach((node, row) -> {
            if (row.isLive()) {
                (node.compareTo(origin) >= 0 ? after : before).add(node);
            }
        });
        after.addAll(before);
        return after;
    }
}
