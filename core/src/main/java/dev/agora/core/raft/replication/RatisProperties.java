package dev.agora.core.raft.replication;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.model.HostPort;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.rpc.NodeRpc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Our settings in the words of Ratis. */
public final class RatisProperties {
    private static final int MIB = 1024 * 1024;
    private static final int MAX_PENDING_ENTRIES = 4096;
    private static final int ENTRIES_FOR_ONE_KEPT = 400;
    private static final int MAX_PENDING_BYTES = 128 * MIB;
    private static final TimeDuration NEVER = TimeDuration.valueOf(365, TimeUnit.DAYS);

    /** Pauses between failed appends to a follower: Ratis' own go up to 5 s, which a returning node would wait for. */
    private static final String APPEND_RETRIES = "1ms,10, 200ms," + Integer.MAX_VALUE / 2;

    /** After this time entries are sent again, although their connection has not broken. The largest entry needs that long at 5 Mbit/s. */
    private static final TimeDuration APPEND_TIMEOUT = TimeDuration.valueOf(15, TimeUnit.SECONDS);

    /** Ratis has one timeout for appends and votes. That of votes waits under this key for {@link #ofPort}. */
    private static final String VOTE_TIMEOUT = "agora.vote-timeout";

    private RatisProperties() {}

    /** Settings of a server that opens no group by itself; {@link #afterBuild} says where the groups are that it is told to open. */
    public static RaftProperties properties(RaftConfig settings, HostPort listen, Path storage) {
        RaftProperties to = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(to, List.of(storage.resolve("none").toFile()));
        RaftConfigKeys.Rpc.setType(to, new PromptAppenders());
        GrpcConfigKeys.Server.setHost(to, listen.host());
        GrpcConfigKeys.Server.setPort(to, listen.port());
        GrpcConfigKeys.setMessageSizeMax(to, SizeInBytes.valueOf(NodeRpc.MAX_MESSAGE_BYTES + MIB));
        timeouts(to, settings);
        log(to, settings);
        snapshots(to, settings);
        RaftServerConfigKeys.LeaderElection.setPreVote(to, true);
        RaftServerConfigKeys.LeaderElection.setMemberMajorityAdd(to, true);

        // Until its monitor of pauses is ended, Ratis would close a server whose process was stopped for long.
        RaftServerConfigKeys.setCloseThreshold(to, NEVER);
        return to;
    }

    /** To be called once the server is built. Building opens each group that it finds. */
    public static void afterBuild(RaftProperties to, RaftConfig settings, Path storage) {
        // A leader that lost its followers for a moment may be the only one with all entries; by itself Ratis keeps it
        // from office for 10 s. Set before the build, this would also be the limit of its monitor of pauses.
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(to, time(settings.electionTimeout()));
        RaftServerConfigKeys.setStorageDir(to, List.of(storage.toFile()));
    }

    /** The settings of a server as its port is to see them. The port asks for votes; the senders of entries read the server's own. */
    static RaftProperties ofPort(RaftProperties server) {
        RaftProperties port = new RaftProperties(server);
        RaftServerConfigKeys.Rpc.setRequestTimeout(
                port, server.getTimeDuration(VOTE_TIMEOUT, APPEND_TIMEOUT, TimeUnit.MILLISECONDS));
        return port;
    }

    private static void timeouts(RaftProperties to, RaftConfig settings) {
        Duration election = settings.electionTimeout();
        RaftServerConfigKeys.Rpc.setTimeoutMin(to, time(election));
        RaftServerConfigKeys.Rpc.setTimeoutMax(to, time(election.multipliedBy(3).dividedBy(2)));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(to, time(election.dividedBy(5)));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(to, time(election.dividedBy(2)));
        RaftServerConfigKeys.Rpc.setRequestTimeout(to, APPEND_TIMEOUT);
        // A vote goes to the voter's disk before it is answered, so a longer election timeout must wait longer for it.
        to.setTimeDuration(VOTE_TIMEOUT, time(Collections.max(List.of(settings.rpcTimeout(), election))));
        // No request comes twice: repeats are told by their operation ids.
        RaftServerConfigKeys.RetryCache.setExpiryTime(to, time(election));
        RaftServerConfigKeys.Write.setElementLimit(to, MAX_PENDING_ENTRIES);
        RaftServerConfigKeys.Write.setByteLimit(to, SizeInBytes.valueOf(MAX_PENDING_BYTES));
    }

    private static void log(RaftProperties to, RaftConfig settings) {
        // The appender's limit is also the largest entry, so it is never below that and its envelope.
        long append = Math.clamp(settings.batchMaxBytes(), ReplicatedLog.MAX_ENTRY_BYTES + MIB, 32L * MIB);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(to, SizeInBytes.valueOf(append));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(to, APPEND_RETRIES);
        // A second append would wait for the link to take the first, and the heartbeats would wait with it.
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(to, 1);
        // By itself the leader sleeps a millisecond between two messages to a follower.
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(to, TimeDuration.ZERO);
        RaftServerConfigKeys.Log.setWriteBufferSize(to, SizeInBytes.valueOf(append + MIB));
        // The open segment and the cached ones are on the heap, with all their mail.
        RaftServerConfigKeys.Log.setSegmentSizeMax(to, SizeInBytes.valueOf(8L * MIB));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(to, 1);
        RaftServerConfigKeys.Log.setPreallocatedSize(to, SizeInBytes.valueOf(MIB));
        // Ratis would log after each commit how far the commits are: twice the entries and flushes, for a replica that
        // starts without its peers. Ours keeps what it applied, and learns the rest from the leader.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(to, false);
        // By itself a follower chains the requests to append: after one that fails, or is answered late, it takes none
        // until it restarts. Without the chain the leader sends again.
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(to, false);
        // LogRepair cuts a torn end off. Ratis would also cut off all that lies behind a failed read.
        RaftServerConfigKeys.Log.setCorruptionPolicy(to, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
    }

    private static void snapshots(RaftProperties to, RaftConfig settings) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(to, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(to, settings.snapshotEntries());
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(to, false);
        RaftServerConfigKeys.Snapshot.setTriggerWhenRemoveEnabled(to, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(to, 1);
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(to, true);
        RaftServerConfigKeys.Log.setPurgeGap(to, 1);
        // A follower that is a moment behind must not need the snapshot.
        RaftServerConfigKeys.Log.setPurgePreservationLogNum(to, settings.snapshotEntries() / ENTRIES_FOR_ONE_KEPT);
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(to, true);
        // During a copy its chunks take the place of heartbeats.
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(to, SizeInBytes.valueOf(ChunkRing.CHUNK_BYTES));
        GrpcConfigKeys.Server.setInstallSnapshotRequestElementLimit(to, ChunkRing.UNDER_WAY);
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), TimeUnit.MILLISECONDS);
    }
}
