package dev.agora.core.config;

import java.time.Duration;

/**
 * Settings of {@code raft.*}: how the replicated log behaves.
 *
 * @param electionTimeout silence of the leader after which an election starts ({@code raft.election-timeout})
 * @param commitTimeout how long one try of a write waits for its commit ({@code raft.commit-timeout})
 * @param batchMaxBytes most bytes per append to a follower ({@code raft.batch-max}); an entry that is larger goes alone
 * @param rpcTimeout silence after which a call between nodes fails ({@code rpc.timeout})
 * @param maxVoters how many nodes vote at most ({@code raft.max-voters})
 * @param snapshotEntries entries after which a snapshot is taken and the log before it purged ({@code raft.snapshot-entries})
 * @param deadVoterTimeout absence after which a voter is removed while a majority lives ({@code raft.dead-voter-timeout}); zero = never
 */
public record RaftConfig(
        Duration electionTimeout,
        Duration commitTimeout,
        long batchMaxBytes,
        Duration rpcTimeout,
        int maxVoters,
        long snapshotEntries,
        Duration deadVoterTimeout) {
    /** Checks the ranges. */
    public RaftConfig {
        if (electionTimeout.toMillis() < 50 || commitTimeout.toMillis() < 1 || rpcTimeout.toMillis() < 1) {
            throw new IllegalArgumentException(
                    "raft.election-timeout must be at least 50 ms and the other timeouts 1 ms: " + electionTimeout
                            + ", " + commitTimeout + ", " + rpcTimeout);
        }
        if (maxVoters < 1 || snapshotEntries < 1 || batchMaxBytes < 1) {
            throw new IllegalArgumentException(
                    "raft.max-voters, raft.snapshot-entries and raft.batch-max must be positive: " + maxVoters + ", "
                            + snapshotEntries + ", " + batchMaxBytes);
        }
        if (deadVoterTimeout.isNegative()) {
            throw new IllegalArgumentException("raft.dead-voter-timeout must not be negative: " + deadVoterTimeout);
        }
    }
}
