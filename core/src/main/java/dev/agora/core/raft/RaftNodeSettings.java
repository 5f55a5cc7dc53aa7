package dev.agora.core.raft;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.ReplicaKind;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * How this node takes part in replication.
 *
 * @param listen where Ratis and node RPC listen ({@code cluster.bind-addr}, {@code cluster.rpc-port})
 * @param replica voter, read-only or none (a front end)
 * @param expect number of voters to form with ({@code cluster.expect}), empty to count seeds and voters seen
 * @param heartbeat interval of formation and upkeep ({@code cluster.heartbeat}, a second at most)
 * @param rpcInactivity time after which an unused connection to a node is closed ({@code rpc.inactivity-timeout})
 * @param raft how the log behaves
 */
public record RaftNodeSettings(
        HostPort listen,
        ReplicaKind replica,
        OptionalInt expect,
        Duration heartbeat,
        Duration rpcInactivity,
        RaftConfig raft) {
    /** Checks the heartbeat. */
    public RaftNodeSettings {
        if (heartbeat.toMillis() < 10) {
            throw new IllegalArgumentException("cluster.heartbeat must be at least 10 ms, was " + heartbeat);
        }
    }
}
