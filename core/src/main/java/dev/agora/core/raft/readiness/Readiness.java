package dev.agora.core.raft.readiness;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whether a node takes mail, as of one moment.
 *
 * @param age for how long it has taken mail, or not
 * @param hindrances why it does not, the first kind first; empty when it does
 */
public record Readiness(Duration age, List<Hindrance> hindrances) {
    /** Copies the list. */
    public Readiness {
        hindrances = List.copyOf(hindrances);
    }

    /** Whether the node takes mail. */
    public boolean isReady() {
        return hindrances.isEmpty();
    }

    /** Whether the replica is a member and has caught up, so that its rows are those of the cluster's present. */
    public boolean isJoined() {
        return !has(Hindrance.Kind.JOINING);
    }

    /** Whether a cause of this kind hinders the node. */
    public boolean has(Hindrance.Kind kind) {
        return hindrances.stream().anyMatch(hindrance -> hindrance.kind() == kind);
    }

    /** Why nothing can be committed from this node, nor be known to be the newest; empty when both can. */
    public Optional<String> isolation() {
        return hindrances.stream()
                .filter(hindrance -> hindrance.kind().isCutOff())
                .map(Hindrance::reason)
                .findFirst();
    }

    /** The {@link #isolation} in words for users and senders. The reasons of a node that has not joined may name its files, so they stay with the operator. */
    public Optional<String> isolationForClients() {
        return isJoined()
                ? isolation()
                : Optional.of(
                        "this node takes no part in its cluster now; 'agora cluster explain' tells its operator why");
    }

    /** For how long there has been an {@link #isolation}; zero when there is none. */
    public Duration cutOffFor() {
        return hindrances.stream()
                .filter(hindrance -> hindrance.kind().isCutOff())
                .map(Hindrance::age)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
