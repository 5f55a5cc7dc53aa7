package dev.agora.core.config;

import dev.agora.core.model.ReplicaKind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;

/**
 * Settings of replication and node RPC.
 *
 * @param electionTimeout silence of the leader after which an election starts ({@code raft.election-timeout})
 * @param commitTimeout how long one try of a write waits for its commit ({@code raft.commit-timeout})
 * @param batchMaxBytes most bytes per append to a follower ({@code raft.batch-max}); an entry that is larger goes alone
 * @param rpcTimeout silence after which a call between nodes fails ({@code rpc.timeout})
 * @param maxVoters with so many voters, a node that joins does not vote; all founders do ({@code raft.max-voters})
 * @param snapshotEntries entries after which a snapshot is taken and the log before it purged ({@code raft.snapshot-entries})
 * @param deadVoterTimeout silence of a voter's replica after which it is removed while a majority lives ({@code raft.dead-voter-timeout}); zero = never
 * @param rpcInactivity time after which an unused connection to a node is closed ({@code rpc.inactivity-timeout})
 * @param replica voter, read-only or none, which is a front end ({@code cluster.replica})
 * @param expect number of voters to form with ({@code cluster.expect}), empty to count seeds and voters seen
 * @param heartbeat interval of formation and upkeep ({@code cluster.heartbeat}); cut to a second
 */
public record RaftConfig(
        Duration electionTimeout,
        Duration commitTimeout,
        long batchMaxBytes,
        Duration rpcTimeout,
        int maxVoters,
        long snapshotEntries,
        Duration deadVoterTimeout,
        Duration rpcInactivity,
        ReplicaKind replica,
        OptionalInt expect,
        Duration heartbeat) {
    /** A slow heartbeat spares gossip. Joining, which takes several beats, and noticing a lost leader must not wait for it. */
    private static final Duration SLOWEST_BEAT = Duration.ofSeconds(1);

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
        if (heartbeat.toMillis() < 10) {
            throw new IllegalArgumentException("cluster.heartbeat must be at least 10 ms, was " + heartbeat);
        }
        heartbeat = Collections.min(List.of(heartbeat, SLOWEST_BEAT));
    }
}
