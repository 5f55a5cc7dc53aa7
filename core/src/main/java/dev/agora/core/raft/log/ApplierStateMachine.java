package dev.agora.core.raft.log;

import dev.agora.core.raft.directory.LogMark;
import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import dev.agora.core.raft.recovery.History;
import dev.agora.core.runtime.Causes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins Ratis to a {@link LogApplier}. Apply, snapshot and install run on Ratis' updater thread, one at a time; entries that the applier has
 * stored already are skipped, unread where possible, so each is applied exactly once.
 */
public final class ApplierStateMachine extends BaseStateMachine implements LogFailure {
    private static final Logger log = LoggerFactory.getLogger(ApplierStateMachine.class);
    private static final Duration APPLIED_POLL = Duration.ofMillis(10);

    private final LogApplier applier;
    private final LogMark mark;
    private final Consumer<LogTrouble> onLogFailed;
    private final Runnable onEntry;
    private final CheckpointStorage storage = new CheckpointStorage();
    private volatile RaftServer.@Nullable Division division; // Set when Ratis begins to open the group.
    private volatile @Nullable OpenSegment segment; // Likewise.
    private volatile long appliedIndex;
    private volatile long replayedIndex; // How far Ratis has come; behind the other one while it replays.
    private volatile @Nullable String failure; // Set by the updater thread, published to all.
    private volatile @Nullable String divergence; // Set by Ratis' threads, read by the raft lane.
    private volatile boolean postponesSnapshots; // Set by the lane of LogCompaction and the updater thread.
    private volatile boolean hadLeader; // Set under the lock of Ratis' server.
    private final AtomicBoolean logFailed = new AtomicBoolean();
    private volatile boolean isClosing; // Set by the thread that closes the replica, read by the updater thread.

    ApplierStateMachine(LogApplier applier, LogMark mark, Consumer<LogTrouble> onLogFailed, Runnable onEntry) {
        this.onEntry = onEntry;
        this.onLogFailed = onLogFailed;
        this.applier = applier;
        this.mark = mark;
        this.appliedIndex = applier.lastApplied().index();
    }

    /** Index of the last entry applied. Published to all threads. */
    long appliedIndex() {
        return appliedIndex;
    }

    long passedIndex() {
        return Math.min(replayedIndex, appliedIndex);
    }

    /** Why an entry could not be applied; empty while all could. */
    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Why the leader's log lacks entries that this replica has applied: then the replica must not go on. Empty while that is not so. */
    Optional<String> divergence() {
        return Optional.ofNullable(divergence);
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        super.initialize(server, group, raftStorage);
        RaftServer.Division own = server.getDivision(group);
        division = own;
        RaftMeta.requireMembersRead(raftStorage, own.getRaftConf());
        segment = new OpenSegment(raftStorage);
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            storage.init(raftStorage);
                            loadLatest();
                        },
                        IOException.class);
    }

    private void loadLatest() throws IOException {
        AppliedEntry stored = applier.lastApplied();
        Optional<TermIndex> snapshot = storage.latestAt();
        if (snapshot.isPresent() && snapshot.get().getIndex() > stored.index()) {
            if (!applier.install(storage.path(snapshot.get()))) {
                throw diverges("its snapshot lacks entry " + stored.index() + " of term " + stored.term());
            }
            stored = applier.lastApplied();
            log.info(
                    "snapshot at index {} installed, applied index is {}",
                    snapshot.get().getIndex(),
                    stored.index());
        }
        appliedIndex = stored.index();
        replayedIndex = snapshot.map(TermIndex::getIndex).orElse(0L);
        if (stored.index() > 0) {
            setLastAppliedTermIndex(TermIndex.valueOf(stored.term(), stored.index()));
        }
    }

    @Override
    public void pause() {
        // It is paused already when the last snapshot could not be put in place.
        if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }
    }

    @Override
    public void reinitialize() throws IOException {
        storage.reload();
        Optional<TermIndex> installed = storage.latestAt();
        // Else a power failure might leave the store ahead of the snapshot, and the replica in doubt.
        if (installed.isPresent()) {
            CheckpointStorage.syncInstalled(storage.path(installed.get()));
        }
        loadLatest();
        if (getLifeCycleState() == LifeCycle.State.PAUSED) {
            getLifeCycle().transition(LifeCycle.State.STARTING);
            getLifeCycle().transition(LifeCycle.State.RUNNING);
        }
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public @Nullable SnapshotInfo getLatestSnapshot() {
        return storage.getLatestSnapshot();
    }

    /** The first leader is known before any entry is appended, sent or replayed. */
    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        if (!hadLeader) {
            RaftServer.Division own = Objects.requireNonNull(division);
            LogCache.allowEviction(own.getRaftLog());
            ApplyingThread.keepSignals(own);
            if (replayedIndex < appliedIndex && holdsApplied(own.getRaftLog())) {
                replayedIndex = appliedIndex;
                ApplyingThread.beginBehind(own, appliedIndex);
            }
            hadLeader = true;
        }
    }

    /** Whether the log has all applied entries behind the snapshot, under their terms. Terms only rise, so the ends of each run tell. */
    private boolean holdsApplied(RaftLog entries) {
        History history = applier.history();
        LongStream borders =
                history.runs().stream().flatMapToLong(run -> LongStream.of(run.firstIndex() - 1, run.firstIndex()));
        return LongStream.concat(borders, LongStream.of(replayedIndex + 1, appliedIndex))
                .filter(index -> index > replayedIndex)
                .allMatch(index -> {
                    TermIndex logged = entries.getTermIndex(index);
                    return logged != null && history.termAt(index).equals(OptionalLong.of(logged.getTerm()));
                });
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) throws IOException {
        if (request.getMessage() instanceof Submission submission) {
            submission.begin();
        }
        onEntry.run();
        return super.startTransaction(request);
    }

    /** Called before a follower appends an entry. */
    @Override
    public TransactionContext startTransaction(LogEntryProto entry, RaftPeerRole role) {
        onEntry.run();
        return super.startTransaction(entry, role);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        AppliedEntry at = new AppliedEntry(entry.getTerm(), entry.getIndex());
        replayedIndex = at.index();
        if (at.index() <= appliedIndex) {
            requireApplied(at);
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
        byte[] result;
        try {
            result = applier.apply(
                    at, entry.getStateMachineLogEntry().getLogData().toByteArray());
        } catch (RuntimeException fault) {
            if (isClosing) {
                log.info("entry {} is applied when the replica opens again: {}", at, fault.getMessage());
                throw fault;
            }
            log.error(
                    "entry {} cannot be applied; this replica stops so that it does not drift from the others",
                    at,
                    fault);
            failure = String.valueOf(fault.getMessage());
            throw fault;
        }
        advance(at);
        ByteString bytes = UnsafeByteOperations.unsafeWrap(result);
        return CompletableFuture.completedFuture(Message.valueOf(bytes));
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        replayedIndex = index;
        if (index > appliedIndex) {
            AppliedEntry at = new AppliedEntry(term, index);
            applier.skip(at);
            advance(at);
        }
    }

    /** Raft replays entries that are applied already; they must be the same ones. */
    private void requireApplied(AppliedEntry at) {
        OptionalLong term = applier.history().termAt(at.index());
        if (term.isPresent() && term.getAsLong() != at.term()) {
            throw diverges("entry " + at.index() + " was applied as of term " + term.getAsLong()
                    + ", and the leader has it as of term " + at.term());
        }
    }

    private IllegalStateException diverges(String reason) {
        divergence = reason;
        return new IllegalStateException("the leader lacks what this replica has applied: " + reason);
    }

    /**
     * Called before Ratis takes back the entries from {@code index} on, which another leader has replaced. Applied entries are never given up:
     * they were acknowledged, so the leader was elected by replicas that had lost them.
     */
    @Override
    public CompletableFuture<Void> truncate(long index) {
        boolean hasApplied = appliedIndex > 0; // Entry 0 is a configuration and leaves no trace.
        if (hasApplied && index <= appliedIndex) {
            throw diverges("entry " + index + " would be replaced, and entry " + appliedIndex + " is applied");
        }
        try {
            mark.lower(index - 1);
            return CompletableFuture.completedFuture(null);
        } catch (IOException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /** Called by the log's thread with each flush, which fails when this does. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        try {
            Objects.requireNonNull(segment)
                    .requireInPlace(Objects.requireNonNull(division).getRaftLog(), index);
            return CompletableFuture.completedFuture(null);
        } catch (IOException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    /**
     * Closes the replica, whose log takes no entry any more after one failed, so that another node leads. Called by
     * the log's thread, which closing waits for.
     */
    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        if (logFailed.compareAndSet(false, true)) {
            LogTrouble failed = LogTrouble.of(cause);
            log.error("{}", failed.words());
            onLogFailed.accept(failed);
            Thread.ofVirtual().name("raft-log-failed").start(this::closeReplica);
        }
    }

    @Override
    public boolean hasLogFailed() {
        return logFailed.get();
    }

    /** Ratis calls this before it closes the log. */
    @Override
    public void close() {
        RatisThreads.endCacheEviction(getId(), getGroupId());
    }

    /** The replica closes: an entry that waits for space on the disk does not keep it open. */
    void closes() {
        isClosing = true;
        applier.mayWaitForSpace(false);
    }

    /** Closes a group that did not open. Ratis only forgets it, so its directory would stay locked. */
    void abandon() {
        RaftServer.Division own = division;
        if (own != null) {
            close();
            own.close();
        }
    }

    private void closeReplica() {
        closes();
        RaftServer.Division own = Objects.requireNonNull(division, "a log fails only once it is open");
        awaitApplied(own);
        ApplyingThread.endOnFailure(own); // A log that only cannot be read still commits.
        own.close();
    }

    /**
     * Waits until nothing is left to install or apply; a log that cannot be written commits no more. When either fails, Ratis closes the replica itself. If it were closing already, it would
     * wait for that entry for ever.
     */
    private void awaitApplied(RaftServer.Division division) {
        while (division.getInfo().isAlive()
                && (getLifeCycleState() == LifeCycle.State.PAUSED
                        || appliedIndex < division.getRaftLog().getLastCommittedIndex())) {
            LockSupport.parkNanos(APPLIED_POLL.toNanos());
        }
    }

    private void advance(AppliedEntry at) {
        appliedIndex = at.index();
        updateLastAppliedTermIndex(at.term(), at.index());
    }

    /** Takes no snapshot while this is true, so that the last one and the log behind it stay. Safe for all threads. */
    void postponeSnapshots(boolean now) {
        postponesSnapshots = now;
    }

    @Override
    public long takeSnapshot() throws IOException {
        // Ratis refuses a snapshot with entries that it has not passed yet, and would count them as committed.
        long committed = Objects.requireNonNull(division).getRaftLog().getLastCommittedIndex();
        if (postponesSnapshots || Math.min(replayedIndex, committed) < appliedIndex) {
            return RaftLog.INVALID_LOG_INDEX; // Ratis asks again after the next entry.
        }
        try {
            Path scratch = storage.scratch();
            AppliedEntry at = applier.checkpoint(scratch);
            storage.publish(scratch, TermIndex.valueOf(at.term(), at.index()));
            log.info("snapshot taken at index {}", at.index());
            return at.index();
        } catch (IOException | RuntimeException failed) {
            postponesSnapshots = true; // Until LogCompaction looks again.
            storage.scratch(); // Removes what was written of it: it may hold the space that lacked.
            throw new IOException("no snapshot was taken, it is tried again: " + Causes.words(failed), failed);
        }
    }

    /** A submitted entry, which notes when Ratis, as leader, begins to append it: from then on its fate may be unknown. */
    static final class Submission implements Message {
        private final ByteString content;
        private volatile boolean begun;

        Submission(byte[] entry) {
            this.content = UnsafeByteOperations.unsafeWrap(entry);
        }

        private void begin() {
            begun = true;
        }

        boolean hasBegun() {
            return begun;
        }

        @Override
        public ByteString getContent() {
            return content;
        }
    }
}
