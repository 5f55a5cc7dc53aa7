package dev.agora.core.raft.log;

import static dev.agora.core.raft.log.RatisInternals.call;
import static dev.agora.core.raft.log.RatisInternals.field;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;

/** Sets where Ratis' thread that applies entries begins and ends, and how it waits. Ratis 3.3 has no API for that, so this goes by reflection (ADR 33, 108). Safe for all threads. */
public final class ApplyingThread {
    private static final String SIGNAL = "awaitForSignal";
    private static final long LONGEST_WAIT_SECONDS = 5;
    private static final Duration FAILURE_POLL = Duration.ofMillis(100);

    private ApplyingThread() {}

    /** Has it wait for a {@link KeptSignal}. Ratis' own signal may be lost, so the thread would look ten times a second, and apply such an entry 100 ms late. */
    static void keepSignals(RaftServer.Division division) {
        AwaitForSignal kept = new KeptSignal(division.getMemberId()) {
            @Override
            public boolean await(long time, TimeUnit unit) throws InterruptedException {
                return super.await(LONGEST_WAIT_SECONDS, TimeUnit.SECONDS);
            }
        };
        kept.signal(); // In place of one that goes to the former signal meanwhile.
        AwaitForSignal former = (AwaitForSignal) RatisInternals.replace(updater(division), SIGNAL, kept);
        former.signal();
    }

    /** Has it begin behind {@code index}, and not behind the last snapshot. To be called before anything is committed. */
    static void beginBehind(RaftServer.Division division, long index) {
        ((RaftLogIndex) part(division, "appliedIndex")).updateToMax(index, _ -> {});
    }

    /** Has that of a closing replica end after its present entry. By itself it applies all that is committed, which may be gigabytes. */
    public static void end(RaftServer.Division division) {
        var _ = call(() -> AtomicReference.class
                .getMethod("set", Object.class)
                .invoke(part(division, "stopIndex"), RaftLog.INVALID_LOG_INDEX));
        ((AwaitForSignal) part(division, SIGNAL)).signal(); // Ratis wakes it only when it sets that index itself.
    }

    /**
     * Ends that of a replica which is about to close, should it fail before that is done. Ratis would wait for the failed entry for ever, and the thread would spin. Returns at
     * once.
     */
    static void endOnFailure(RaftServer.Division division) {
        Thread.ofVirtual().name("raft-closing").start(() -> {
            while (division.getInfo().getLifeCycleState() != LifeCycle.State.CLOSED) {
                if (part(division, "state").toString().equals("EXCEPTION")) {
                    end(division);
                    return;
                }
                LockSupport.parkNanos(FAILURE_POLL.toNanos());
            }
        });
    }

    private static Object part(RaftServer.Division division, String name) {
        return field(updater(division), name);
    }

    private static Object updater(RaftServer.Division division) {
        return ((Supplier<?>) field(RatisInternals.state(division), "stateMachineUpdater")).get();
    }
}
