package dev.agora.core.raft.log;

import static dev.agora.core.raft.log.RatisInternals.call;
import static dev.agora.core.raft.log.RatisInternals.open;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;

/**
 * Keeps the bytes of a long log off the heap. Ratis 3.3 holds them in three ways without a bound, and offers no setting, so this reaches its parts by reflection (ADR 106,
 * ADR 107). Safe for all threads.
 */
public final class LogCache {
    /** Two for each of two followers that are behind, and the latest ones. */
    public static final int MOST_SEGMENTS = 6;

    private static final Method CACHE = open(() -> SegmentedRaftLog.class.getDeclaredMethod("getRaftLogCache"));
    private static final Method COUNT = open(() -> CACHE.getReturnType().getDeclaredMethod("getCachedSegmentNum"));
    private static final Method LAST_CLOSED =
            open(() -> CACHE.getReturnType().getDeclaredMethod("getLastIndexInClosedSegments"));
    private static final Method EVICT = open(() -> SegmentedRaftLog.class.getDeclaredMethod("checkAndEvictCache"));
    private static final Field WORKER = open(() -> SegmentedRaftLog.class.getDeclaredField("fileLogWorker"));
    private static final Field EVICTABLE = open(() -> WORKER.getType().getDeclaredField("safeCacheEvictIndex"));
    private static final Method TRANSACTIONS = open(() ->
            Class.forName("org.apache.ratis.server.impl.RaftServerImpl").getDeclaredMethod("getTransactionManager"));
    private static final Method FORGET =
            open(() -> TRANSACTIONS.getReturnType().getDeclaredMethod("remove", TermIndex.class));

    private LogCache() {}

    /** When there are too many segments, evicts all that nobody is reading. Ratis evicts only one at a time, and often one that it loads again at once. */
    public static void trim(RaftLog log) {
        long held = segments(log);
        if (held > MOST_SEGMENTS) {
            for (long round = 0; round < held; round++) {
                var _ = call(() -> EVICT.invoke(log));
            }
        }
    }

    /** The closed segments on the heap. */
    public static long segments(RaftLog log) {
        return (long) call(() -> COUNT.invoke(CACHE.invoke(log)));
    }

    /** Lets go of entries that a follower has appended. Ratis keeps each in a transaction until it is applied, and makes a new one then if that is gone. */
    public static void release(RaftServer.Division follower, List<LogEntryProto> entries) {
        for (LogEntryProto entry : entries) {
            var _ = call(() -> FORGET.invoke(TRANSACTIONS.invoke(follower), TermIndex.valueOf(entry)));
        }
        trim(follower.getRaftLog());
    }

    /** Allows the eviction of all closed segments of a log that is as it was opened. Ratis allows none behind the snapshot, until it closes another one. */
    static void allowEviction(RaftLog log) {
        long index = (long) call(() -> LAST_CLOSED.invoke(CACHE.invoke(log)));
        ((RaftLogIndex) call(() -> EVICTABLE.get(WORKER.get(log)))).updateToMax(index, _ -> {});
    }
}
