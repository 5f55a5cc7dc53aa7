package dev.agora.core.raft.log;

import dev.agora.core.runtime.Deadline;
import java.time.Duration;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.JvmPauseMonitor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks after four threads of Ratis 3.3, to which no API leads. Safe for all threads. */
public final class RatisThreads {
    private static final Logger log = LoggerFactory.getLogger(RatisThreads.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private RatisThreads() {}

    /** Ends the thread that looks for pauses of the JVM three times a second. Gossip names pauses, and a leader that nobody follows any more resigns anyway. */
    public static void endPauseMonitor(RaftServer server) {
        ((JvmPauseMonitor) RatisInternals.field(server, "pauseMonitor")).stop();
    }

    /** Whether a candidate asks for votes no more. Its thread ends for good when it cannot write the new term to the disk. */
    public static boolean isElectionDead(RaftServer.Division division) {
        return named(division.getMemberId() + "-LeaderElection").findAny().isEmpty();
    }

    /**
     * Ends the thread that trims the cache of the log, within five seconds. Ratis closes the log under a lock for which that thread may be waiting, and waits
     * for the thread: the replica would never close.
     */
    static void endCacheEviction(RaftPeerId peer, RaftGroupId group) {
        named(RaftGroupMemberId.valueOf(peer, group) + "-cacheEviction-AwaitToRun")
                .forEach(RatisThreads::end);
    }

    /**
     * Ends the election timer of a listener, which never stands for election, within five seconds. When a listener becomes a voter, Ratis waits for that thread under
     * a lock for which it may be waiting: the replica would never take an entry again. The voter gets a new timer.
     */
    public static void endListenersTimer(RaftServer.Division division) {
        if (division.getInfo().isListener()) {
            named(division.getMemberId() + "-FollowerState")
                    .filter(_ -> division.getInfo().isListener()
                            && division.getInfo().isAlive()) // Else it may be the voter's already.
                    .forEach(RatisThreads::end);
        }
    }

    private static Stream<Thread> named(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(prefix));
    }

    private static void end(Thread thread) {
        thread.interrupt();
        if (!Deadline.endsWithin(LIMIT, thread) && !Thread.currentThread().isInterrupted()) {
            log.warn("{} has not ended within {} s, so the replica may hang", thread.getName(), LIMIT.toSeconds());
        }
    }
}
