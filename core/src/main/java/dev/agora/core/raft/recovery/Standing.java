package dev.agora.core.raft.recovery;

import dev.agora.core.model.ClusterId;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.formation.Founder;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What a node says of the replica on its disk.
 *
 * @param founder the node and its data directory
 * @param mayVote whether the node is a voter by its settings
 * @param cluster the cluster whose data it holds, empty for an empty directory
 * @param epoch the epoch of that cluster, see {@link #nextEpoch}
 * @param stage how far the replica is
 * @param last the last entry that the replica can show
 * @param voters the voters that its log names last; none for a copy that has only begun
 * @param contents what the replica holds, for an operator who has to choose
 */
public record Standing(
        Founder founder,
        boolean mayVote,
        Optional<ClusterId> cluster,
        long epoch,
        Stage stage,
        Last last,
        List<Founder> voters,
        Contents contents) {
    private static final int NODE_BITS = 32;

    /** An epoch is, from the highest bits down: its generation, the lone epochs in that generation, whether it is one of those, the node that began it. */
    private static final int GENERATION_SHIFT = 44;

    private static final long LONE = 1L << 31;

    /** Orders replicas by how much of the cluster's log they hold; of two that hold the same, the sound one is the later, and then the one that may vote. */
    static final Comparator<Standing> BY_LOG = Comparator.comparingLong(Standing::epoch)
            .thenComparing(Standing::last)
            .thenComparing(standing -> standing.stage != Stage.DOUBT)
            .thenComparing(Standing::mayVote)
            .thenComparing(standing -> standing.founder.node());

    /** Copies the list, or drops that of half a copy: the voters come with the first chunk of a snapshot, the data with the last. */
    public Standing {
        voters = last.index() <= 0 && !voters.contains(founder) ? List.of() : List.copyOf(voters);
    }

    /** How far a replica is. */
    public enum Stage {
        /** The directory holds no replica. */
        EMPTY,
        /** The replica may lack entries that it once acknowledged, so it takes no part. */
        DOUBT,
        /** The replica is sound and not in use yet. */
        CLOSED,
        /** The replica is in use, and knows no leader. */
        LEADERLESS,
        /** The replica follows a leader. */
        FOLLOWS,
        /** The replica leads. */
        LEADS;

        /** Whether the replica takes part in elections. */
        boolean votes() {
            return this != EMPTY && this != DOUBT;
        }

        /** Whether the replica belongs to a group that has a leader. */
        public boolean isLed() {
            return this == FOLLOWS || this == LEADS;
        }
    }

    /** Place of an entry in the log. */
    public record Last(long term, long index) implements Comparable<Last> {
        private static final Comparator<Last> ORDER =
                Comparator.comparingLong(Last::term).thenComparingLong(Last::index);

        @Override
        public int compareTo(Last other) {
            return ORDER.compare(this, other);
        }
    }

    /** What a replica holds. */
    public sealed interface Contents {
        /** Whether it surely has no account. An empty cluster gives way to any other. */
        default boolean isEmpty() {
            return this instanceof Counted counted && counted.accounts == 0;
        }
    }

    /** Number of accounts, and when the state changed last. */
    public record Counted(long accounts, Instant lastChange) implements Contents {}

    /** The store is too damaged to count. */
    public record Unreadable() implements Contents {}

    /** The epoch that {@code node} begins after {@code epoch}: higher than that, and no other node begins the same one. */
    public static long nextEpoch(long epoch, NodeId node) {
        return ((epoch >>> GENERATION_SHIFT) + 1) << GENERATION_SHIFT | node.value();
    }

    /** The same for a lone voter that goes on by itself. Nobody has confirmed that its data is the newest, so {@link #nextEpoch} is higher. */
    static long nextLoneEpoch(long epoch, NodeId node) {
        return ((epoch >>> NODE_BITS) + 1) << NODE_BITS | LONE | node.value();
    }

    /** How often the cluster has gone on from one chosen replica. Terms and indexes of two generations cannot be compared. */
    public long generation() {
        return epoch >>> GENERATION_SHIFT;
    }

    /** Whose it is and what it holds, for an operator who has to choose. */
    public String inWords() {
        return "cluster " + cluster.map(ClusterId::toString).orElse("none") + " of node " + founder.node() + " with "
                + (contents instanceof Counted(long accounts, Instant lastChange)
                        ? accounts + " accounts ever made, last changed " + lastChange
                        : "a damaged store");
    }

    /** Whether it has no vote, neither by its settings nor by its log. */
    boolean isReadOnly() {
        return !mayVote && !voters.contains(founder);
    }

    /** Whether its voters include most nodes that vote by another replica's log. */
    boolean namesMajorityOf(Standing other) {
        List<NodeId> nodes = voters.stream().map(Founder::node).toList();
        long named =
                other.voters.stream().map(Founder::node).filter(nodes::contains).count();
        return 2 * named > other.voters.size();
    }

    /** Whether its voters are so few of another replica's that the rest can elect beside their majority, as three of five are. */
    boolean namesTooFewOf(Standing other) {
        int rest = other.voters.size() - (voters.size() / 2 + 1);
        return !namesMajorityOf(other) || (other.voters.containsAll(voters) && 2 * rest > other.voters.size());
    }

    /** Whether it is the only voter, and only lone epochs have put it ahead of another replica. */
    boolean wentOnAloneFrom(Standing other) {
        return isLoneVoter()
                && (epoch & LONE) != 0
                && epoch > other.epoch
                && epoch >>> GENERATION_SHIFT == other.epoch >>> GENERATION_SHIFT;
    }

    /** Whether its epoch was begun beside or after that one. */
    public boolean hasReachedGenerationOf(long other) {
        return epoch >>> GENERATION_SHIFT >= other >>> GENERATION_SHIFT;
    }

    /** Whether it is empty, or has only begun to copy the data. */
    public boolean holdsNothing() {
        return voters.isEmpty() && last.index() <= 0;
    }

    /** Whether its log names no voter but itself. */
    public boolean isLoneVoter() {
        return voters.equals(List.of(founder));
    }

    /** Whether it holds data of that cluster. */
    public boolean isOf(ClusterId other) {
        return cluster.filter(other::equals).isPresent();
    }
}
