package dev.agora.core.gossip;

import dev.agora.core.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells a member that gets no datagrams from one that is gone: the first one goes on sending after it has missed a probe or a call. Recorded datagrams could feign that, so only
 * words depend on it. Safe for all threads.
 */
final class OneWayLinks {
    /** In a small cluster a member probes those that it holds for dead about once a heartbeat. */
    private static final int MEMORY_HEARTBEATS = 4;

    /** What arrives so soon after a call may have been sent before it. */
    private static final Duration UNDER_WAY = Duration.ofMillis(100);

    private final long memoryNanos;
    private final Map<NodeId, Long> lastHeard = new ConcurrentHashMap<>();

    /** The members that answer no probe, and since when. */
    private final Map<NodeId, Long> deafSince = new ConcurrentHashMap<>();

    OneWayLinks(Duration heartbeat) {
        this.memoryNanos = MEMORY_HEARTBEATS * heartbeat.toNanos();
    }

    /** Notes which members answer no probe now. */
    void unanswered(Set<NodeId> members, long nowNanos) {
        deafSince.keySet().retainAll(members);
        members.forEach(member -> deafSince.putIfAbsent(member, nowNanos));
        lastHeard.values().removeIf(heard -> nowNanos - heard >= memoryNanos);
    }

    void heard(NodeId member, long nowNanos) {
        lastHeard.put(member, nowNanos);
    }

    boolean missesProbes(NodeId member) {
        return deafSince.containsKey(member);
    }

    /** Whether a member was heard since it missed a probe, or since the call that it has not answered. */
    boolean stillSends(NodeId member, Optional<Long> askedNanos, long nowNanos) {
        Long deaf = deafSince.get(member);
        return (deaf != null && wasHeard(member, deaf, nowNanos))
                || askedNanos
                        .filter(asked -> wasHeard(member, asked + UNDER_WAY.toNanos(), nowNanos))
                        .isPresent();
    }

    private boolean wasHeard(NodeId member, long sinceNanos, long nowNanos) {
        Long heard = lastHeard.get(member);
        return heard != null && heard - sinceNanos >= 0 && nowNanos - heard < memoryNanos;
    }
}
