package dev.agora.core.raft.replication;

import static dev.agora.core.raft.log.RatisInternals.call;
import static dev.agora.core.raft.log.RatisInternals.ofState;
import static dev.agora.core.raft.log.RatisInternals.state;

import java.io.IOException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.jspecify.annotations.Nullable;

/**
 * Holds a follower to the rules of Raft that Ratis 3.3 breaks while it takes entries or a snapshot (ADR 112). Called by gRPC's threads, which take turns
 * at the monitor of the log. Ratis does not use that monitor; it is taken before the replica's.
 */
final class FollowerRules {

    private static final Method SET_MEMBERS = ofState("setRaftConf", RaftConfiguration.class);
    private static final long PATIENCE_SECONDS = 10;

    private FollowerRules() {}

    /**
     * Has the replica take a request with entries. The reply fails when a later term has begun meanwhile: Ratis leaves its lock after it has checked the term and
     * before it appends, so it may have voted in between for a candidate that lacks the entries.
     */
    static CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer.Division division, AppendEntriesRequestProto request) throws IOException {
        RaftLog log = division.getRaftLog();
        synchronized (log) {
            long term = Math.max(request.getLeaderTerm(), division.getInfo().getCurrentTerm());
            RaftConfiguration before = division.getRaftConf();
            TermIndex named = entryOf(before, log);
            var reply = division.getRaftServer().appendEntriesAsync(request);
            synchronized (division) {
                boolean hasNewMembers = keepNewMembers(division, request);
                // Members without an entry have come with a snapshot. They stand in until the log names some.
                if (named == null ? !hasNewMembers : named.equals(entryOf(before, log))) {
                    keep(division, before);
                }
                if (division.getInfo().getCurrentTerm() > term) {
                    return reply.thenCompose(_ -> CompletableFuture.failedFuture(
                            new IOException("term " + term + " ended while its entries were appended")));
                }
            }
            return reply;
        }
    }

    /** When the entries replace others, Ratis forgets the members that they name together with those of the old ones. Returns whether they name any. */
    private static boolean keepNewMembers(RaftServer.Division division, AppendEntriesRequestProto request) {
        boolean isAny = false;
        for (LogEntryProto entry : request.getEntriesList()) {
            if (entry.hasConfigurationEntry() && division.getRaftLog().contains(TermIndex.valueOf(entry))) {
                keep(division, LogProtoUtils.toRaftConfiguration(entry));
                isAny = true;
            }
        }
        return isAny;
    }

    /** With each request Ratis forgets all members that are named from its first entry on. */
    private static void keep(RaftServer.Division division, RaftConfiguration members) {
        if (division.getRaftConf().getLogEntryIndex() < members.getLogEntryIndex()) {
            var _ = call(() -> SET_MEMBERS.invoke(state(division), members));
        }
    }

    private static @Nullable TermIndex entryOf(RaftConfiguration members, RaftLog log) {
        return members.getLogEntryIndex() < 0 ? null : log.getTermIndex(members.getLogEntryIndex());
    }

    /** A heartbeat that names no entry commits none. Ratis would commit entry 0, which may be that of another first leader. */
    static AppendEntriesRequestProto heartbeat(AppendEntriesRequestProto request) {
        return request.hasPreviousLog()
                ? request
                : request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    }

    /** Has the replica take a chunk of a snapshot. Each names the leader's present members, and Ratis adopts them even when it refuses the chunk. */
    static InstallSnapshotReplyProto install(RaftServer.Division division, InstallSnapshotRequestProto request)
            throws IOException {
        RaftLog log = division.getRaftLog();
        TermIndex end = TermIndex.valueOf(request.getSnapshotChunk().getTermIndex());
        InstallSnapshotRequestProto.Builder chunk = request.toBuilder();
        synchronized (log) {
            if (log.contains(end) && log.getLastCommittedIndex() < end.getIndex()) {
                commit(division, request, end);
            }
            if (request.getLeaderTerm() < division.getInfo().getCurrentTerm()
                    || log.getLastCommittedIndex() >= end.getIndex()
                    || log.contains(end)) {
                chunk.clearLastRaftConfigurationLogEntryProto();
            } else {
                truncate(division, end.getIndex());
                // At their own index the log may have or get another entry, and Ratis would fail on the two.
                chunk.getLastRaftConfigurationLogEntryProtoBuilder().setIndex(end.getIndex());
                writeMembersRarely(division, chunk);
            }
            return division.getRaftServer().installSnapshot(chunk.build());
        }
    }

    /**
     * A log that has the snapshot's last entry needs no snapshot. Ratis would install it, and then take the entries behind it for unwritten for ever. So it gets a
     * heartbeat that commits this entry, and answers that it has the snapshot.
     */
    private static void commit(RaftServer.Division division, InstallSnapshotRequestProto request, TermIndex end)
            throws IOException {
        var heartbeat = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(request.getServerRequest())
                .setLeaderTerm(request.getLeaderTerm())
                .setPreviousLog(end.toProto())
                .setLeaderCommit(end.getIndex())
                .setInitializing(true); // Else a new member would begin to stand for election.
        division.getRaftServer()
                .appendEntriesAsync(heartbeat.build())
                .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /**
     * Ratis writes the members to disk behind each chunk that names them, so only the first and the last one do. Entries that are applied meanwhile may write older
     * members, which a crash must not leave beside the snapshot: so they are written before the last chunk too.
     */
    private static void writeMembersRarely(RaftServer.Division division, InstallSnapshotRequestProto.Builder chunk) {
        if (chunk.getSnapshotChunk().getDone()) {
            ((RaftStorageImpl) division.getRaftStorage())
                    .writeRaftConfiguration(chunk.getLastRaftConfigurationLogEntryProto());
        } else if (chunk.getSnapshotChunk().getRequestIndex() > 0) {
            chunk.clearLastRaftConfigurationLogEntryProto();
        }
    }

    /** Raft §7 discards a log that contradicts the snapshot. Ratis discards only one that ends before it, and as leader could send the rest to others. */
    private static void truncate(RaftServer.Division division, long from) throws IOException {
        RaftLog log = division.getRaftLog();
        if (log.getTermIndex(from) != null) {
            log.truncate(from)
                    .copy()
                    .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                    .join();
            if (log.getFlushIndex() >= from) { // Ratis passes over an error of the disk here.
                IOException failed = new IOException("the entries from " + from + " on cannot be removed from the log");
                division.getStateMachine().event().notifyLogFailed(failed, null);
                throw failed;
            }
        }
    }
}
