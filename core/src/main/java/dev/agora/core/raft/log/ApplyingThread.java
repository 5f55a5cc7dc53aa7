package dev.agora.core.raft.log;

import static dev.agora.core.raft.log.RatisInternals.call;
import static dev.agora.core.raft.log.RatisInternals.open;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;

/** Sets where Ratis' thread that applies entries begins and ends. Ratis 3.3 has no API for either, so this goes by reflection (ADR 108). Safe for all threads. */
public final class ApplyingThread {
    private ApplyingThread() {}

    /** Has it begin behind {@code index}, and not behind the last snapshot. To be called before anything is committed. */
    static void beginBehind(RaftServer.Division division, long index) {
        ((RaftLogIndex) part(division, "appliedIndex")).updateToMax(index, _ -> {});
    }

    /** Has that of a closing replica end after its present entry. By itself it applies all that is committed, which may be gigabytes. */
    public static void end(RaftServer.Division division) {
        var _ = call(() -> AtomicReference.class
                .getMethod("set", Object.class)
                .invoke(part(division, "stopIndex"), RaftLog.INVALID_LOG_INDEX));
    }

    private static Object part(RaftServer.Division division, String name) {
        Supplier<?> updater = (Supplier<?>) field(field(division, "state"), "stateMachineUpdater");
        return field(updater.get(), name);
    }

    private static Object field(Object owner, String name) {
        return call(() -> open(() -> owner.getClass().getDeclaredField(name)).get(owner));
    }
}
