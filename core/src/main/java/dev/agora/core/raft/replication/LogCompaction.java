package dev.agora.core.raft.replication;

import dev.agora.core.raft.log.CheckpointStorage;
import dev.agora.core.raft.log.LogApplier;
import dev.agora.core.raft.log.LogInspection;
import dev.agora.core.raft.log.RatisGroup;
import dev.agora.core.raft.log.RatisLog;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.Ticker;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has a snapshot taken when the log has grown by many bytes; Ratis counts only entries. The log holds each small message a second time, and a start reads all of it.
 * Also has one taken when the state wants it, so that deleted mail leaves the log and the last snapshot, and when the last one is damaged.
 * Postpones snapshots while a follower catches up, since each one deletes what that follower is being sent. Deletes the old snapshots.
 * Runs on a lane of its own. Source: Raft thesis §5.1.2.
 */
public final class LogCompaction implements AutoCloseable {
    /** Bytes of log behind the last snapshot that call for the next one. */
    static final long USUAL_BYTES = 128L << 20;
    /** The same while a member is behind: without these entries it would have to copy the whole store. */
    static final long MOST_BYTES = 2L << 30;

    /** The most entries behind the last snapshot, whoever needs them. Ratis holds some 200 bytes of heap for each. */
    private static final long MOST_ENTRIES = Runtime.getRuntime().maxMemory() / 1000;

    private static final Logger log = LoggerFactory.getLogger(LogCompaction.class);
    private static final Duration PERIOD = Duration.ofSeconds(5);
    private static final Duration SNAPSHOT_LIMIT = Duration.ofMinutes(1);

    /** How long a snapshot that the state wants waits for a member that is behind. */
    private static final Duration PATIENCE = Duration.ofDays(1);

    /** A follower that has not answered for so long is not waited for. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final RatisLog ratis;
    private final RatisGroup group;
    private final LogApplier applier;
    private final IncomingSnapshots incoming;
    private final SnapshotCheck outgoing;
    private final BooleanSupplier isShortOfSpace;
    private final Lane lane = new Lane("log-compaction");
    private final Repeats failures = new Repeats(Duration.ofMinutes(10));
    /** What was committed at the last look; a member that lacks it by now is behind. */
    private long committedBefore = Long.MAX_VALUE;

    /** Looks in a row at which the state wanted a snapshot. */
    private long wantingLooks;

    private boolean hasLastLookFailed;
    private volatile Optional<String> trouble = Optional.empty(); // Published to the health checks.

    /** Does nothing until it is started. */
    public LogCompaction(
            RatisLog ratis,
            RatisGroup group,
            LogApplier applier,
            IncomingSnapshots incoming,
            SnapshotCheck outgoing,
            BooleanSupplier isShortOfSpace) {
        this.isShortOfSpace = isShortOfSpace;
        this.outgoing = outgoing;
        this.incoming = incoming;
        this.ratis = ratis;
        this.group = group;
        this.applier = applier;
    }

    /** Looks at the log every five seconds from now on. */
    public void start() {
        var _ = lane.every(PERIOD, this::look);
    }

    /** Why the log is not shortened, with the remedy; empty unless the last two looks have failed. Safe for all threads. */
    public Optional<String> trouble() {
        return trouble;
    }

    private void look() {
        Optional<String> failure = Optional.empty();
        try {
            shorten();
        } catch (IOException failed) {
            failure = Optional.of("the log is not shortened, so it grows and keeps deleted mail: "
                    + Causes.words(failed) + ". It is tried again; look at the device under data.path");
            if (failures.next() > 0) {
                log.warn("{}", failure.get());
            }
        }
        trouble = failure.filter(_ -> hasLastLookFailed);
        hasLastLookFailed = failure.isPresent();
    }

    private void shorten() throws IOException {
        RaftServer.Division division = ratis.division();
        if (division == null || !division.getInfo().isAlive()) {
            return;
        }
        CheckpointStorage.deleteOld(
                division.getRaftStorage().getStorageDir().getStateMachineDir().toPath());
        if (division.getInfo().getLeaderId() == null) {
            return;
        }
        try {
            incoming.expire(IncomingSnapshots.folder(division));
            long slowest = division.getCommitInfos().stream()
                    .mapToLong(CommitInfoProto::getCommitIndex)
                    .min()
                    .orElse(0);
            long bytes = bytesBehindSnapshot(division);
            boolean isBroken = outgoing.isDamaged(division.getStateMachine().getLatestSnapshot())
                    && applier.damage().isEmpty();
            boolean isUrgent = isBroken || entriesBehindSnapshot(division) > MOST_ENTRIES;
            // A log that is kept for another member must not keep this one from taking mail.
            boolean hasRoom = !isShortOfSpace.getAsBoolean();
            boolean isNeeded = !isUrgent
                    && hasRoom
                    && group.feedsFollowerBelow(division, committedBefore, SILENCE)
                    && bytes <= Math.max(MOST_BYTES, snapshotBytes(division));
            boolean isMemberBehind = hasRoom && slowest < committedBefore;
            wantingLooks = applier.wantsCheckpoint() ? wantingLooks + 1 : 0;
            boolean isDue = isUrgent || (!isNeeded && isDue(bytes, PERIOD.multipliedBy(wantingLooks), isMemberBehind));
            ratis.postponeSnapshots(isNeeded || (!isDue && isMemberBehind && maySpareCopy(division)));
            if (isDue && division.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING) { // A joiner takes none.
                takeSnapshot(division);
            }
        } finally {
            committedBefore = division.getRaftLog().getLastCommittedIndex();
        }
    }

    /** Whether to take a snapshot, with so many bytes of log behind the last one, when the state has wanted one for so long. */
    static boolean isDue(long bytes, Duration wanted, boolean isMemberBehind) {
        return isMemberBehind
                ? bytes > MOST_BYTES || wanted.compareTo(PATIENCE) > 0
                : bytes > USUAL_BYTES || wanted.isPositive();
    }

    /** Ratis' count of entries may be reached just while a member restarts. With a large store it may run to twice its number; each entry takes memory. */
    private boolean maySpareCopy(RaftServer.Division division) {
        SnapshotInfo latest = division.getStateMachine().getLatestSnapshot();
        long usual = RaftServerConfigKeys.Snapshot.autoTriggerThreshold(
                ratis.server().getProperties());
        return latest != null
                && committedBefore - latest.getIndex() < 2 * usual
                && snapshotBytes(division) > USUAL_BYTES;
    }

    private static long entriesBehindSnapshot(RaftServer.Division division) {
        return division.getRaftLog().getLastCommittedIndex()
                - division.getRaftLog().getSnapshotIndex();
    }

    private static long bytesBehindSnapshot(RaftServer.Division division) throws IOException {
        SnapshotInfo latest = division.getStateMachine().getLatestSnapshot();
        return LogInspection.bytesAfter(
                division.getRaftStorage().getStorageDir().getRoot().toPath(), latest == null ? -1 : latest.getIndex());
    }

    /** A log that is longer than this is slower to send than a new snapshot. */
    private static long snapshotBytes(RaftServer.Division division) {
        SnapshotInfo latest = division.getStateMachine().getLatestSnapshot();
        return latest == null
                ? 0
                : latest.getFiles().stream().mapToLong(FileInfo::getFileSize).sum();
    }

    private void takeSnapshot(RaftServer.Division division) throws IOException {
        applier.prepareCheckpoint();
        long begun = Ticker.system().nanos();
        try {
            requestSnapshot(division);
        } catch (TimeoutIOException late) {
            if (Ticker.system().nanos() - begun > SNAPSHOT_LIMIT.toNanos() / 2) {
                throw late;
            }
            log.debug("Ratis has ended the wait for a snapshot by the timer of an earlier one");
        }
    }

    private void requestSnapshot(RaftServer.Division division) throws IOException {
        RaftClientReply reply = ratis.server()
                .snapshotManagement(SnapshotManagementRequest.newCreate(
                        ratis.client(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        ratis.nextCall(),
                        SNAPSHOT_LIMIT.toMillis(),
                        1));
        if (!reply.isSuccess()) {
            throw new IOException("no snapshot was taken: " + reply.getException(), reply.getException());
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
