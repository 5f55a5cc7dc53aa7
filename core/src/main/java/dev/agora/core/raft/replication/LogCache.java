package dev.agora.core.raft.replication;

import java.lang.reflect.Method;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogCache;

/**
 * Bounds the segments of the log that a leader holds on its heap. While a follower is behind or down, Ratis 3.3 evicts only one at a time, and often one that it loads
 * again at once. The others pile up (ADR 106). It offers no way to evict more, so this calls its own methods by reflection. Safe for all threads.
 */
final class LogCache {
    /** Two for each of two followers that are behind, and the latest ones. */
    static final int MOST_SEGMENTS = 6;

    private static final Method CACHE = method(SegmentedRaftLog.class, "getRaftLogCache");
    private static final Method COUNT = method(SegmentedRaftLogCache.class, "getCachedSegmentNum");
    private static final Method EVICT = method(SegmentedRaftLog.class, "checkAndEvictCache");

    private LogCache() {}

    /** When there are too many, evicts all that nobody is reading. */
    static void trim(RaftLog log) {
        long held = segments(log);
        if (held > MOST_SEGMENTS) {
            for (long round = 0; round < held; round++) {
                var _ = call(EVICT, log);
            }
        }
    }

    /** The closed segments on the heap. */
    static long segments(RaftLog log) {
        return (long) call(COUNT, call(CACHE, log));
    }

    private static Object call(Method method, Object target) {
        try {
            return method.invoke(target);
        } catch (ReflectiveOperationException failed) {
            throw new IllegalStateException("the cache of Ratis' log cannot be trimmed", failed);
        }
    }

    private static Method method(Class<?> type, String name) {
        try {
            Method method = type.getDeclaredMethod(name);
            method.setAccessible(true);
            return method;
        } catch (NoSuchMethodException changed) {
            throw new IllegalStateException("this version of Ratis keeps its cache in another way", changed);
        }
    }
}
