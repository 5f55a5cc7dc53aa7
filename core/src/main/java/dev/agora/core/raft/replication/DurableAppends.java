package dev.agora.core.raft.replication;

import dev.agora.core.raft.log.LogFailure;
import java.io.IOException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Holds a follower's reply to AppendEntries back until the entries are on its disk. Ratis 3.3 replies sooner in two cases: to entries that come a second time,
 * over a new connection or from a new leader, and to entries that take the place of truncated ones. The leader would count a copy that a power failure takes away
 * (ADR 52). Called by gRPC's threads; safe for all.
 */
final class DurableAppends {
    /** Ratis tells nobody of a flush, so a reply that came too soon looks again after this time. */
    private static final long PAUSE_MILLIS = 2;

    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS, Runnable::run);

    private final long maxPauses;
    private final Queue<Unanswered> unanswered = new ConcurrentLinkedQueue<>();

    /** A request that Ratis works on. While one replaces entries, the log's flush index may still count the old ones. */
    private record Unanswered(
            RaftServer.Division division,
            long lastIndex,
            boolean isTruncating,
            CompletableFuture<AppendEntriesReplyProto> answer) {}

    DurableAppends(RaftServer server) {
        this.maxPauses =
                RaftServerConfigKeys.Rpc.requestTimeout(server.getProperties()).toLong(TimeUnit.MILLISECONDS)
                        / PAUSE_MILLIS;
    }

    /** Has the server take a request that carries entries. */
    CompletableFuture<AppendEntriesReplyProto> append(RaftServer.Division division, AppendEntriesRequestProto request)
            throws IOException {
        RaftLog log = division.getRaftLog();
        List<LogEntryProto> entries = request.getEntriesList();
        Unanswered one = new Unanswered(
                division,
                entries.getLast().getIndex(),
                entries.stream().anyMatch(entry -> replaces(entry, log)),
                new CompletableFuture<>());
        unanswered.add(one);
        try {
            var _ = FollowerRules.append(division, withSafeCommit(division, request))
                    .whenComplete((reply, failure) -> {
                        unanswered.remove(one);
                        var _ = failure == null
                                ? one.answer().complete(reply)
                                : one.answer().completeExceptionally(failure);
                    });
        } catch (IOException | RuntimeException refused) {
            unanswered.remove(one);
            throw refused;
        }
        return one.answer().thenCompose(reply -> onceOnDisk(reply, division, maxPauses));
    }

    /**
     * The request or heartbeat, but without its commit index while the flush index may count replaced entries. Ratis would apply the new ones before they are on
     * disk, and after a crash the replica would seem to have applied the old ones.
     */
    AppendEntriesRequestProto withSafeCommit(RaftServer.Division division, AppendEntriesRequestProto request) {
        return isTruncating() || hasEnded(division)
                ? request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build()
                : request;
    }

    /** Refuses a snapshot whose last entry is still on its way to the disk. That entry can be neither committed nor overtaken; the leader tries again. */
    void requireSettled(RaftServer.Division division, TermIndex end) throws IOException {
        RaftLog log = division.getRaftLog();
        if (log.contains(end) && (isTruncating() || log.getFlushIndex() < end.getIndex() || hasEnded(division))) {
            throw new IOException("entry " + end.getIndex() + " is not on disk yet; the disk of this node is slow");
        }
    }

    private static boolean replaces(LogEntryProto entry, RaftLog log) {
        TermIndex held = log.getTermIndex(entry.getIndex());
        return held != null && held.getTerm() != entry.getTerm();
    }

    /** Fails when the disk takes longer than the leader waits; the leader then sends the entries again. */
    private CompletableFuture<AppendEntriesReplyProto> onceOnDisk(
            AppendEntriesReplyProto reply, RaftServer.Division division, long pausesLeft) {
        if (reply.getResult() != AppendResult.SUCCESS) {
            return CompletableFuture.completedFuture(reply);
        }
        boolean isFlushed = !isTruncating() && division.getRaftLog().getFlushIndex() >= reply.getMatchIndex();
        if (hasEnded(division)) { // Asked second: its end also ends the truncations.
            return CompletableFuture.failedFuture(new IOException("entry " + reply.getMatchIndex()
                    + " may not be on disk; the log of this node has failed or closed"));
        }
        if (isFlushed) {
            return CompletableFuture.completedFuture(reply);
        }
        if (pausesLeft == 0) {
            return CompletableFuture.failedFuture(new IOException("entry " + reply.getMatchIndex()
                    + " is not on disk after " + maxPauses * PAUSE_MILLIS + " ms; the disk of this node is slow"));
        }
        return CompletableFuture.completedFuture(reply)
                .thenComposeAsync(same -> onceOnDisk(same, division, pausesLeft - 1), AFTER_PAUSE);
    }

    /** A log that has failed passes over a truncation and the entries in its place, and calls them done. Its flush index then counts the old ones. */
    private static boolean hasEnded(RaftServer.Division division) {
        return !division.getRaftLog().isOpened()
                || (division.getStateMachine() instanceof LogFailure log && log.hasLogFailed());
    }

    private boolean isTruncating() {
        return unanswered.stream()
                .anyMatch(one -> one.isTruncating() && !hasEnded(one.division()) && !isOvertaken(one));
    }

    private static boolean isOvertaken(Unanswered one) {
        return one.lastIndex() <= one.division().getRaftLog().getSnapshotIndex();
    }

    /**
     * Fails the requests that Ratis will never answer, for their log has ended or a snapshot has overtaken them. All later replies of their stream would wait
     * behind them. To be called for each heartbeat.
     */
    void failAbandoned() {
        unanswered.stream()
                .filter(one -> hasEnded(one.division()) || isOvertaken(one))
                .forEach(this::fail);
    }

    private void fail(Unanswered one) {
        unanswered.remove(one);
        String reason = "the log of this node has ended, or a snapshot has taken its place";
        one.answer()
                .completeExceptionally(new IOException("entry " + one.lastIndex() + " may not be on disk; " + reason));
    }
}
