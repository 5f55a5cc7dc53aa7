package dev.agora.core.raft;

import dev.agora.core.model.NodeId;
import dev.agora.core.raft.formation.Founder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Watches for how long the replica of each voter has not answered the leader ({@code raft.dead-voter-timeout}). Confined to the raft lane; holds no clock. */
final class DeadVoters {
    private final long timeoutNanos;
    private final Map<Founder, Long> awaySince = new HashMap<>();

    /** A timeout of zero means never. */
    DeadVoters(Duration timeout) {
        this.timeoutNanos = timeout.toNanos();
    }

    /** Notes who is there; returns the voters that have been away for longer than the timeout. */
    List<Founder> overdue(List<Founder> voters, Set<NodeId> live, long nowNanos) {
        awaySince.keySet().removeIf(voter -> !voters.contains(voter) || live.contains(voter.node()));
        for (Founder voter : voters) {
            if (!live.contains(voter.node())) {
                awaySince.putIfAbsent(voter, nowNanos);
            }
        }
        return timeoutNanos == 0
                ? List.of()
                : awaySince.entrySet().stream()
                        .filter(entry -> nowNanos - entry.getValue() >= timeoutNanos)
                        .map(Map.Entry::getKey)
                        .sorted()
                        .toList();
    }

    /** Forgets all, because this node does not lead. */
    void forget() {
        awaySince.clear();
    }
}
