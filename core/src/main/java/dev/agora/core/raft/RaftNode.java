package dev.agora.core.raft;

import dev.agora.core.config.RaftConfig;
import dev.agora.core.membership.Membership;
import dev.agora.core.membership.Quorum;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.directory.ClusterEpoch;
import dev.agora.core.raft.directory.DataDirectory;
import dev.agora.core.raft.directory.DataLoss;
import dev.agora.core.raft.directory.DiskProbe;
import dev.agora.core.raft.formation.Founder;
import dev.agora.core.raft.log.ApplyingThread;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.LogTrouble;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.raft.log.RatisThreads;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.raft.peer.PeerNames;
import dev.agora.core.raft.peer.PeerTls;
import dev.agora.core.raft.progress.DeadlockWatch;
import dev.agora.core.raft.progress.ProgressWatch;
import dev.agora.core.raft.readiness.LeaderChurn;
import dev.agora.core.raft.readiness.ReadinessBoard;
import dev.agora.core.raft.reads.LeaderAccess;
import dev.agora.core.raft.reads.ProvenLog;
import dev.agora.core.raft.reads.ReadIndex;
import dev.agora.core.raft.reads.ServingReplica;
import dev.agora.core.raft.replication.LogCompaction;
import dev.agora.core.rpc.GrpcNodeRpc;
import dev.agora.core.rpc.NodeRpc;
import dev.agora.core.runtime.Deadline;
import dev.agora.core.runtime.FatalFailures;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Poll;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.wireformat.raft.JoinRequest;
import dev.agora.core.wireformat.raft.RemoveRequest;
import dev.agora.spi.TlsMaterial;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's part in replication and node RPC: one TCP port, one lane, the Ratis server and what brings it into a cluster. RPC works from the
 * start, before there is a cluster, and on front ends. Stopping is not leaving: a closed node stays a voter. Safe for all threads.
 */
public final class RaftNode implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(RaftNode.class);
    private static final Duration GREETINGS = Duration.ofSeconds(5);
    /** A connection that works stays open by itself; gossip tells of most that break. */
    private static final Duration GREETINGS_AT_REST = Duration.ofSeconds(30);

    private static final Duration CLOSE_LIMIT = Duration.ofSeconds(8);
    private static final Duration APPLY_LIMIT = Duration.ofSeconds(1);
    private static final Duration CONNECTIONS_LIMIT = Duration.ofMillis(500);
    private static final Duration CLOSE_STEP = Duration.ofMillis(50);

    private final DataDirectory directory;
    private final RaftConfig settings;
    private final Membership membership;
    private final Lane lane;
    private final GrpcNodeRpc rpc;
    private final PeerTls tls;
    private final Reconnection reconnection;
    private final RatisLog ratis;
    private final RatisGroup group;
    private final Ticker ticker;
    private final ReadinessBoard readiness;
    private final LeaderChurn churn;
    private final ServingReplica serving;
    private final ReadIndex reads;
    private final LeaderAccess access;
    private final ProvenLog proven;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final NodeDriver driver;
    private final GroupKeeper keeper;
    private final Recovery recovery;
    private final LogCompaction compaction;
    private final ProgressWatch progress;
    private final DeadlockWatch deadlocks;
    private final Poll greetings;
    private volatile Membership.Registration heardAgain = () -> {}; // Ended by whoever closes the node.

    private RaftNode(RaftConfig settings, RaftSurroundings around, RaftParts parts) {
        Duration electionTimeout = settings.electionTimeout();
        this.directory = around.directory();
        this.settings = settings;
        this.membership = around.membership();
        this.ticker = around.sources().ticker();
        this.lane = new Lane("raft-" + directory.identity().node());
        this.rpc = parts.rpc();
        this.tls = parts.tls();
        this.ratis = parts.replica().log();
        this.group = parts.replica().group();
        this.reconnection = new Reconnection(ratis, rpc, electionTimeout, ticker);
        this.readiness = new ReadinessBoard(ticker);
        this.churn = new LeaderChurn(readiness, ticker);
        this.serving = new ServingReplica(rpc, lane, ticker, electionTimeout);
        boolean isReplica = settings.replica() != ReplicaKind.NONE;
        directory
                .identity()
                .held()
                .filter(_ -> !isReplica && !around.applier().contents().isEmpty())
                .ifPresent(cluster -> lane.execute(() -> serving.keepTo(cluster)));
        this.reads = new ReadIndex(
                ratis::division,
                isReplica ? () -> Optional.ofNullable(ratis.division()).map(ReadIndex.Group::of) : serving::group,
                rpc,
                electionTimeout);
        this.access = new LeaderAccess(rpc, rpc::isSilent, membership, lane::execute, ticker, electionTimeout);
        Supplier<LogStatus> status = isReplica ? () -> access.usable(ratis.status()) : serving::status;
        this.proven = new ProvenLog(ratis, status, reads, readiness, churn, parts.next());
        this.driver = new NodeDriver(
                settings,
                directory,
                membership,
                rpc,
                new NodeDriver.Parts(
                        lane,
                        around.applier(),
                        parts.replica(),
                        parts.incoming(),
                        proven,
                        serving,
                        readiness,
                        around.sources()));
        this.keeper = new GroupKeeper(directory, settings, membership, lane, ratis, group, ticker);
        this.recovery = new Recovery(driver, rpc, lane);
        this.compaction = compaction(around, parts);
        this.progress = new ProgressWatch(ratis, group, readiness, membership, ticker);
        this.deadlocks = new DeadlockWatch(
                () -> Optional.ofNullable(ratis.division()),
                () -> DiskProbe.trouble(directory.path()).isEmpty(),
                FatalFailures::end);
        this.greetings = new Poll(lane, GREETINGS, () -> {
            group.greetVoters();
            return GREETINGS_AT_REST;
        });
    }

    private LogCompaction compaction(RaftSurroundings around, RaftParts parts) {
        return new LogCompaction(
                ratis,
                group,
                around.applier(),
                parts.incoming(),
                parts.outgoing(),
                () -> membership.view().self().metadata().isShortOfSpace());
    }

    /**
     * Starts the port and begins to look for a cluster. The replica on disk is opened once the other nodes have said that it may be.
     *
     * @throws IOException when the port cannot be bound
     */
    public static RaftNode start(RaftConfig settings, RaftSurroundings around) throws IOException {
        RaftNode node = new RaftNode(settings, around, RaftParts.wire(settings, around));
        node.begin(around.listen());
        return node;
    }

    private void begin(HostPort listen) throws IOException {
        rpc.serveRecords(GroupKeeper.JOIN, JoinRequest.parser(), keeper::join);
        rpc.serveRecords(GroupKeeper.REMOVE, RemoveRequest.parser(), keeper::remove);
        driver.serve();
        recovery.serve();
        reads.serve();
        readiness.listen(now -> {
            greetings.stir();
            if (now.isJoined()) {
                directory.loss().mended();
            }
        });
        if (settings.replica() == ReplicaKind.NONE) {
            var _ = lane.every(ServingReplica.PERIOD, () -> serving.look(membership.view()));
        } else {
            ServingReplica.serve(rpc, ratis);
            compaction.start();
            progress.start();
            deadlocks.start();
        }
        try {
            ratis.server().start();
        } catch (IOException | RuntimeException failure) {
            close();
            throw new IOException(
                    "node RPC cannot start on " + listen
                            + ": if the port is in use set cluster.rpc-port to another one",
                    failure);
        }
        RatisThreads.endPauseMonitor(ratis.server());
        heardAgain = reconnection.follow(membership);
        Succession succession = new Succession(
                directory.identity().node(),
                ratis::status,
                group::succeed,
                settings.electionTimeout().dividedBy(2));
        rpc.onDeath(succession::died);
        lane.execute(driver::beat);
        var _ = lane.every(settings.heartbeat(), driver::beat);
        var _ = lane.every(settings.heartbeat(), keeper::beat);
        var _ = lane.every(settings.heartbeat(), () -> {
            access.look(ratis.status().leader());
            LogStatus now = status();
            churn.look(now.leader().isPresent(), now.term());
        });
        var _ = membership.listen(_ -> greetings.stir());
        greetings.start();
        Duration silence = settings.electionTimeout().multipliedBy(3).dividedBy(2);
        var _ = lane.every(settings.electionTimeout(), () -> group.resignWithoutMajority(silence));
    }

    /** Completed, with the reason, when the node must close and start again: its replica was ordered aside, its store has stopped, or a front end's cluster was replaced. */
    public CompletionStage<String> restart() {
        return driver.restart();
    }

    /** Completes with the leader's id when it says that this node's data directory was removed from the cluster. Runs dependents on the raft lane. */
    public CompletionStage<NodeId> removal() {
        return driver.joining().removal();
    }

    /** Whether the log names this node's data directory as a replica. While a wiped node copies the log, that names only its lost directory. */
    public boolean isInGroup() {
        RaftServer.Division division = ratis.division();
        return division != null
                && group.members(division).contains(directory.identity().founder());
    }

    /** What a node without data does before it joins a cluster; it is given a member to ask. Until this is called the node does not join. */
    public void prepareJoin(Function<NodeId, CompletionStage<Void>> prepare) {
        driver.joining().prepareBy(prepare);
    }

    /** As leader, this node removes no live node while {@code need} says why it cannot do without that one's data. {@code need} must not block. */
    public void prepareRemoval(Function<NodeId, Optional<String>> need) {
        keeper.prepareRemoval(need);
    }

    /** Where it is noted which directories an operator removed. Until this is called the node, as leader, lets nobody join or leave, so {@link #prepareRemoval} comes first. */
    public void keepRemovalsIn(Removals removals) {
        keeper.keepRemovalsIn(removals);
    }

    /** Another cluster with the same key and accounts of its own, in words; empty when none is in sight. */
    public String otherCluster() {
        return driver.warning();
    }

    /** An operator's way out when no majority of the voters can come back, or two clusters have met. */
    public Recovery recovery() {
        return recovery;
    }

    /** The replicated log. */
    public ReplicatedLog log() {
        return proven;
    }

    /** {@link RatisLog#onEntry}. */
    public void onEntry(Runnable listener) {
        ratis.onEntry(listener);
    }

    /** Whether this node takes mail, and why not; others may report causes of their own. */
    public ReadinessBoard readiness() {
        return readiness;
    }

    /** Calls between nodes. */
    public NodeRpc rpc() {
        return rpc;
    }

    /**
     * Goes on with another certificate and other authorities. Connections to other nodes are opened anew, and calls under way end on the old ones. Connections of
     * nodes that are trusted no more are closed at once. Does not block.
     */
    public void renew(TlsMaterial changed) {
        tls.renew(changed);
        rpc.renew(changed);
        reconnection.renewAll();
        greetings.stir();
    }

    /** Tells gossip of each node to which a connection ended, and then of each whose process has died, as its machine says. They must not block. */
    public void watch(Consumer<NodeId> disconnected, Consumer<NodeId> died) {
        rpc.onDisconnect(disconnected);
        rpc.onDeath(died);
    }

    /** The replica that answers for this node when it has none. */
    public ServingReplica serving() {
        return serving;
    }

    /** State of the log on this node. */
    public LogStatus status() {
        return proven.status();
    }

    /** Why this node's replica has stopped for good and votes no more: an entry that it cannot apply; empty while it has not. */
    public Optional<String> failure() {
        return ratis.failure();
    }

    /** Why this node's log cannot be written or read, with the remedy; empty while it can. */
    public Optional<String> logFailure() {
        return ratis.logFailure().map(LogTrouble::words);
    }

    /** {@link LogCompaction#trouble}. */
    public Optional<String> growingLog() {
        return compaction.trouble();
    }

    /** That the replica is far behind the others, with the remedy; empty while it keeps up. */
    public Optional<String> lag() {
        return progress.lag();
    }

    /** {@link ProgressWatch#slowDisk}. */
    public Optional<String> slowDisk() {
        return progress.slowDisk();
    }

    /** See {@link Quorum#singleCopy}; empty also when the settings allow only one voter. */
    public Optional<String> singleCopy() {
        return Quorum.singleCopy(status().voters(), membership.view()).filter(_ -> settings.maxVoters() > 1);
    }

    /** See {@link FormerPart#words}. */
    public Optional<String> formerPart() {
        return FormerPart.words(settings.replica(), directory.identity(), status(), serving.group());
    }

    /** Why this node builds its replica anew, and whether its former one waits for the import. */
    public DataLoss dataLoss() {
        return directory.loss();
    }

    /** Where it listens, with the port that was chosen when the settings said 0. */
    public HostPort address(String host) {
        return new HostPort(
                host, ratis.server().getServerRpc().getInetSocketAddress().getPort());
    }

    /** Takes this node out of the group for good. Blocks. @throws IOException when the leader refuses or none answers within {@code limit} */
    public void leave(Duration limit) throws IOException, InterruptedException {
        if (directory.loss().isImportDue()) {
            throw new IOException(
                    "what this node has set aside is not imported yet, and may be the only copy of some mail;"
                            + " nothing was changed. Try again when 'agora cluster explain' no longer says so");
        }
        driver.leaves(true);
        try {
            remove(directory.identity().node(), limit);
        } catch (IOException | InterruptedException failure) {
            driver.leaves(false);
            throw failure;
        }
    }

    /**
     * Takes a node out of the group for good: returns when the group is without it. Blocks.
     *
     * @throws IOException when the leader refuses, or none answers within {@code limit}; the message says why
     */
    public void remove(NodeId node, Duration limit) throws IOException, InterruptedException {
        new Leaving(this::status, membership, rpc, settings.rpcTimeout(), ticker).remove(node, limit);
    }

    /** When this node leads, hands leadership to a live voter that has caught up and {@code mayLead}, if there is one. Blocks; bounded. */
    public void handOver(Predicate<NodeId> mayLead) {
        RaftServer.Division division = ratis.division();
        Optional<ClusterEpoch> replica = directory.identity().replica();
        if (division == null
                || replica.isEmpty()
                || !division.getInfo().isLeader()
                || !division.getInfo().isAlive()) {
            return;
        }
        List<NodeId> live = membership.view().live().stream()
                .filter(member -> member.metadata().formatVersion() >= ratis.logFormat())
                .map(member -> member.id())
                .toList();
        Optional<Founder> target = group.caughtUpVoters(division, settings.electionTimeout()).stream()
                .filter(voter -> live.contains(voter.node()) && mayLead.test(voter.node()))
                .min(Comparator.comparing((Founder voter) -> membership.view().isShutOut(voter.node()))
                        .thenComparing(voter -> !membership.view().takesMail(voter.node())));
        if (target.isEmpty()) {
            return;
        }
        if (group.isStaging(division)) { // Ratis refuses a transfer then, and a copy may take hours.
            var asked = group.makeRoom(
                    division, PeerNames.peerId(target.get())::equals, "it hands over while a node joins");
            var _ = Deadline.endsWithin(settings.electionTimeout(), asked);
            return;
        }
        try {
            group.transfer(replica.get(), target.get()).join();
            log.info("leadership handed over to node {}", target.get().node());
        } catch (CompletionException refused) {
            log.warn("leadership was not handed over, the others elect: {}", String.valueOf(refused.getMessage()));
        }
    }

    /** Hands leadership over, then stops; at most about 10 seconds. Idempotent. The directory stays open. */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        driver.stops();
        heardAgain.close();
        handOver(node -> true);
        lane.close();
        compaction.close();
        progress.close();
        deadlocks.close();
        try {
            driver.markLast();
        } finally {
            closeServer(); // A node that starts again in this process needs the port.
        }
    }

    private void closeServer() {
        ratis.closes();
        RaftServer.Division division = ratis.division(); // Not to be had any more once the server closes.
        Thread closing = Thread.ofPlatform().daemon().name("raft-close").start(() -> {
            try {
                ratis.server().close();
            } catch (IOException failure) {
                log.warn("the Raft server did not close cleanly", failure);
            }
        });
        awaitClosed(closing, division);
        rpc.close();
    }

    /** Waits for the log to be closed; the connections to peers that do not answer may end later, by themselves. */
    private static void awaitClosed(Thread closing, RaftServer.@Nullable Division division) {
        Duration waited = Duration.ZERO;
        Duration logClosed = Duration.ZERO;
        try {
            while (!closing.join(CLOSE_STEP)) {
                waited = waited.plus(CLOSE_STEP);
                if (division == null || division.getInfo().getLifeCycleState() == LifeCycle.State.CLOSED) {
                    logClosed = logClosed.plus(CLOSE_STEP);
                } else if (waited.compareTo(APPLY_LIMIT) >= 0) {
                    ApplyingThread.end(division); // The rest stays in the log for the next start.
                }
                if (logClosed.compareTo(CONNECTIONS_LIMIT) >= 0) {
                    log.info("connections to some peers are still open, they do not answer; they end with the process");
                    return;
                }
                if (waited.compareTo(CLOSE_LIMIT) >= 0) {
                    log.warn("the Raft server did not close within {}", CLOSE_LIMIT);
                    return;
                }
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
