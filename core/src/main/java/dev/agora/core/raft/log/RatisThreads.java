package dev.agora.core.raft.log;

import dev.agora.core.runtime.Deadline;
import java.time.Duration;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks after two threads of Ratis 3.3, to which only their names lead. Safe for all threads. */
public final class RatisThreads {
    private static final Logger log = LoggerFactory.getLogger(RatisThreads.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private RatisThreads() {}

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

    private static Stream<Thread> named(String prefix) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith(prefix));
    }

    private static void end(Thread eviction) {
        eviction.interrupt();
        if (!Deadline.endsWithin(LIMIT, eviction) && !Thread.currentThread().isInterrupted()) {
            log.warn("{} has not ended within {} s, so the log may not close", eviction.getName(), LIMIT.toSeconds());
        }
    }
}
