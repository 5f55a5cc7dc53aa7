package dev.agora.core.raft.log;

import java.time.Duration;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends the thread with which Ratis trims the cache of its log, before the log is closed. Ratis 3.3 waits for that thread while it holds the log's lock, and the
 * thread may just be waiting for the lock: the replica would never close, and so never open again. Called by the thread that closes the state machine.
 */
final class CacheEviction {
    private static final Logger log = LoggerFactory.getLogger(CacheEviction.class);
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private CacheEviction() {}

    /** Returns when the thread has ended, or after five seconds. */
    static void end(RaftPeerId peer, RaftGroupId group) {
        // Only its name leads to it.
        String name = RaftGroupMemberId.valueOf(peer, group) + "-cacheEviction-AwaitToRun";
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals(name))
                .forEach(CacheEviction::end);
    }

    private static void end(Thread eviction) {
        eviction.interrupt();
        try {
            if (!eviction.join(LIMIT)) {
                log.warn(
                        "{} has not ended within {} s, so the log may not close",
                        eviction.getName(),
                        LIMIT.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
