package dev.agora.core.raft.log;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.FollowerInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.exceptions.GroupMismatchException;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** The replicated log on the local Ratis server. Safe for all threads. */
public final class RatisLog {
    /** Commit timeouts for which a commit is waited for. Writers have deadlines of their own; the next entry is held back meanwhile. */
    private static final int PATIENCE_TIMES = 10;

    private final RaftServer server;
    private final Duration commitTimeout;
    private final Duration electionTimeout;
    private final Machines machines;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();
    private volatile @Nullable ClusterEpoch replica;
    /** Published to whoever asks for the status, as each write does. */
    private volatile @Nullable Members members;

    /** The nodes that a configuration names. */
    private record Members(
            RaftConfiguration configuration, List<NodeId> voters, List<NodeId> listeners, List<NodeId> former) {}

    /** Without a group until {@link RatisGroup#open} has opened one. */
    public RatisLog(RaftServer server, RaftConfig settings, Machines machines) {
        this.server = server;
        this.commitTimeout = settings.commitTimeout();
        this.electionTimeout = settings.electionTimeout();
        this.machines = machines;
    }

    /** Says that the group of {@code started} runs here. */
    void started(ClusterEpoch started) {
        replica = started;
        machines.opened();
    }

    void failedToStart() {
        machines.current().abandon();
    }

    /** Calls {@code listener} before each entry with commands is appended to this node's log; on a thread of Ratis, must not block. */
    public void onEntry(Runnable listener) {
        machines.onEntry(listener);
    }

    /** {@link ReplicatedLog#submit}. */
    public CompletionStage<CommitOutcome<byte[]>> submit(byte[] entry) {
        if (entry.length > ReplicatedLog.MAX_ENTRY_BYTES) {
            throw new IllegalArgumentException(
                    "an entry of " + entry.length + " bytes, at most " + ReplicatedLog.MAX_ENTRY_BYTES);
        }
        ApplierStateMachine.Submission submission = new ApplierStateMachine.Submission(entry);
        return send(submission)
                .handle((reply, failure) -> failure == null && reply.isSuccess()
                        ? new CommitOutcome.Committed<>(
                                reply.getMessage().getContent().toByteArray())
                        : failed(cause(reply, failure), submission.hasBegun()));
    }

    private CompletableFuture<RaftClientReply> send(Message message) {
        ClusterEpoch present = replica;
        if (present == null) {
            return CompletableFuture.failedFuture(new GroupMismatchException("no cluster yet"));
        }
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(server.getId())
                .setGroupId(present.groupId())
                .setCallId(calls.incrementAndGet())
                .setMessage(message)
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            // The server would hand the request to another thread and wait for that one.
            RaftClientAsynchronousProtocol group =
                    division() instanceof RaftClientAsynchronousProtocol own ? own : server;
            return await(group.submitClientRequestAsync(request), PATIENCE_TIMES);
        } catch (IOException closed) {
            return CompletableFuture.failedFuture(closed);
        }
    }

    /** Waits on only while the commit is what takes long. Where applying does, the disk may have stalled, and only a next entry that waits for it shows that. */
    private CompletableFuture<RaftClientReply> await(CompletableFuture<RaftClientReply> reply, int times) {
        return reply.copy()
                .orTimeout(commitTimeout.toNanos(), TimeUnit.NANOSECONDS)
                .exceptionallyCompose(failure -> times > 1 && !reply.isDone() && hasAppliedAll()
                        ? await(reply, times - 1)
                        : CompletableFuture.failedFuture(failure));
    }

    private boolean hasAppliedAll() {
        RaftServer.Division division = division();
        return division != null
                && division.getRaftLog().getLastCommittedIndex()
                        <= machines.current().appliedIndex();
    }

    private static Throwable cause(@Nullable RaftClientReply reply, @Nullable Throwable failure) {
        if (failure != null) {
            return Causes.unwrapped(failure);
        }
        Throwable refused = reply == null ? null : reply.getException();
        return refused == null ? new IOException("Ratis gave neither an answer nor a reason") : refused;
    }

    private <T> CommitOutcome<T> failed(Throwable cause, boolean begun) {
        if (begun) {
            // Appended by a leader that lost its office or its majority: a later leader may still commit it.
            return new CommitOutcome.Unknown<>(
                    cause instanceof TimeoutException
                            ? "the entry was not committed and applied in time"
                            : String.valueOf(cause.getMessage()));
        }
        if (cause instanceof NotLeaderException other) {
            return new CommitOutcome.NotLeader<>(Optional.ofNullable(other.getSuggestedLeader())
                    .map(RaftPeer::getId)
                    .flatMap(PeerNames::node));
        }
        if (cause instanceof GroupMismatchException
                || cause instanceof LeaderNotReadyException
                || cause instanceof ServerNotReadyException
                || cause instanceof ResourceUnavailableException) {
            return new CommitOutcome.NotLeader<>(Optional.empty());
        }
        return new CommitOutcome.Unknown<>(String.valueOf(cause.getMessage()));
    }

    /** {@link ReplicatedLog#status}. */
    public LogStatus status() {
        RaftServer.Division division = division();
        Optional<ClusterId> present = Optional.ofNullable(replica).map(ClusterEpoch::cluster);
        if (division == null) {
            return new LogStatus(
                    present,
                    LogStatus.Role.NONE,
                    Optional.empty(),
                    0,
                    machines.current().appliedIndex(),
                    List.of(),
                    List.of());
        }
        DivisionInfo info = division.getInfo();
        Members named = members(division.getRaftConf());
        return new LogStatus(
                present,
                role(info),
                leader(info),
                info.getCurrentTerm(),
                machines.current().appliedIndex(),
                named.voters,
                named.listeners,
                named.former);
    }

    /**
     * Ratis forgets a leader only when it stands for election. A listener never does, nor does a replica that is still being taken in, so their word would outlast any
     * leader. A listener's counts while it hears from the leader.
     */
    private Optional<NodeId> leader(DivisionInfo info) {
        boolean isKnown = info.getLifeCycleState() == LifeCycle.State.RUNNING
                && (!info.isListener() || hearsLeader(info.getRoleInfoProto().getFollowerInfo()));
        return isKnown ? PeerNames.node(info.getLeaderId()) : Optional.empty();
    }

    private boolean hearsLeader(FollowerInfoProto listener) {
        return listener.getOutstandingOp() > 0
                || listener.getLeaderInfo().getLastRpcElapsedTimeMs() < electionTimeout.toMillis();
    }

    private Members members(RaftConfiguration configuration) {
        Members known = members;
        if (known == null || !known.configuration.equals(configuration)) {
            known = new Members(
                    configuration,
                    nodes(configuration.getCurrentPeers()),
                    nodes(configuration.getCurrentPeers(RaftPeerRole.LISTENER)),
                    nodes(configuration.getPreviousPeers()));
            members = known;
        }
        return known;
    }

    /** The group's part on this server; null before formation, while it is being opened, and after close. */
    public RaftServer.@Nullable Division division() {
        ClusterEpoch present = replica;
        if (present == null) {
            return null;
        }
        try {
            RaftServer.Division division = server.getDivision(present.groupId());
            // Ratis gives it a role once its log is open.
            return division.getInfo().getCurrentRole() == null ? null : division;
        } catch (IOException gone) {
            return null;
        }
    }

    /** The last entry that was applied or passed over. After a start it moves while the applied index stands, because Ratis replays the log from its last snapshot. */
    public long passedIndex() {
        return machines.current().passedIndex();
    }

    /** Why the leader's log lacks entries that this replica has applied; empty while that is not so. */
    public Optional<String> divergence() {
        return machines.current().divergence();
    }

    /** Why the replica stopped: an entry that it cannot apply. */
    public Optional<String> failure() {
        return machines.current().failure();
    }

    /** Why the log cannot be written or read, with the remedy; empty while it can. */
    public Optional<LogTrouble> logFailure() {
        return machines.logFailure();
    }

    /** The log format in force. */
    public int logFormat() {
        return machines.logFormat();
    }

    /** Whether Ratis is kept from taking snapshots by its count of entries. */
    public void postponeSnapshots(boolean isPostponed) {
        machines.current().postponeSnapshots(isPostponed);
    }

    /** The node stops: nothing waits for space on the disk any more. */
    public void closes() {
        machines.current().closes();
    }

    /** The local Ratis server. */
    public RaftServer server() {
        return server;
    }

    /** The client id under which this node calls its own server. */
    public ClientId client() {
        return client;
    }

    /** A call id that this client has not used yet. */
    public long nextCall() {
        return calls.incrementAndGet();
    }

    private static LogStatus.Role role(DivisionInfo info) {
        if (!info.isAlive()) {
            return LogStatus.Role.NONE;
        }
        RaftPeerRole role = info.getCurrentRole();
        return switch (role) {
            case LEADER -> LogStatus.Role.LEADER;
            case CANDIDATE -> LogStatus.Role.CANDIDATE;
            case LISTENER -> LogStatus.Role.LISTENER;
            case FOLLOWER -> LogStatus.Role.FOLLOWER;
            case UNRECOGNIZED -> LogStatus.Role.NONE;
        };
    }

    private static List<NodeId> nodes(Collection<RaftPeer> peers) {
        return peers.stream()
                .flatMap(peer -> PeerNames.node(peer.getId()).stream())
                .distinct()
                .sorted()
                .toList();
    }
}
