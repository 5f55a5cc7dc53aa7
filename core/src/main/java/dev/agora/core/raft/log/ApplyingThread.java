package dev.agora.core.raft.log;

import java.lang.reflect.Field;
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
        try {
            ((RaftLogIndex) part(division, "appliedIndex")).updateToMax(index, _ -> {});
        } catch (ReflectiveOperationException changed) {
            throw unknown(changed);
        }
    }

    /** Has that of a closing replica end after its present entry. By itself it applies all that is committed, which may be gigabytes. */
    public static void end(RaftServer.Division division) {
        try {
            AtomicReference.class
                    .getMethod("set", Object.class)
                    .invoke(part(division, "stopIndex"), RaftLog.INVALID_LOG_INDEX);
        } catch (ReflectiveOperationException changed) {
            throw unknown(changed);
        }
    }

    private static Object part(RaftServer.Division division, String name) throws ReflectiveOperationException {
        Supplier<?> updater = (Supplier<?>) field(field(division, "state"), "stateMachineUpdater");
        return field(updater.get(), name);
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(owner);
    }

    private static IllegalStateException unknown(ReflectiveOperationException changed) {
        return new IllegalStateException("this version of Ratis applies its log in another way", changed);
    }
}
