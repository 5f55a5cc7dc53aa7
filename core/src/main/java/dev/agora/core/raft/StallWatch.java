package dev.agora.core.raft;

import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices that the log's disk has stalled, says so, and has a leader step down. Such a leader commits nothing and still sends heartbeats, so nobody would elect
 * another one (ADR 53). Runs on a lane of its own, which never touches the disk; {@link #trouble} is for all threads.
 */
final class StallWatch implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StallWatch.class);
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final String TROUBLE = "the disk has completed no write of the log for "
            + FlushProgress.LIMIT.toSeconds()
            + " s or more, so this node shows nothing new; look at the device under data.path";

    private final RatisLog ratis;
    private final RatisGroup group;
    private final Ticker ticker;
    private final Lane lane = new Lane("stall-watch");
    private final FlushProgress progress = new FlushProgress();
    private volatile boolean isStalled;

    StallWatch(RatisLog ratis, RatisGroup group, Ticker ticker) {
        this.ratis = ratis;
        this.group = group;
        this.ticker = ticker;
    }

    void start() {
        var _ = lane.every(PERIOD, this::look);
    }

    /** What an operator should know; empty while the disk works. */
    Optional<String> trouble() {
        return isStalled ? Optional.of(TROUBLE) : Optional.empty();
    }

    private void look() {
        RaftServer.Division division = ratis.division();
        if (division == null || !division.getInfo().getLifeCycleState().isRunning()) {
            isStalled = false;
            return;
        }
        RaftLog entries = division.getRaftLog();
        long flushed = entries.getFlushIndex();
        boolean stalls = progress.hasStalled(entries.getNextIndex() - 1, flushed, ticker.nanos());
        if (stalls && !isStalled) {
            log.warn("{}", TROUBLE);
        } else if (!stalls && isStalled) {
            log.info("the disk completes writes again");
        }
        isStalled = stalls;
        long[] followers = stalls ? division.getInfo().getFollowerMatchIndices() : null; // Only a leader has any.
        if (followers != null
                && FlushProgress.followersAreAhead(
                        flushed, followers, ratis.status().voters().size())) {
            group.resign(division, "its disk has stalled, and those of the others work");
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
