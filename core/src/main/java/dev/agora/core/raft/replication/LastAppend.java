package dev.agora.core.raft.replication;

import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;

/**
 * Has the last append to a follower sent again when its answer was lost. Ratis 3.3.0 learns what a follower holds only from answers to entries, so without
 * further entries it would never commit these, and a new leader would never be ready. Confined to the thread that sends the log to that follower. See
 * docs/adr/0096.
 */
final class LastAppend {
    private final FollowerInfo follower;
    private final Duration patience;
    private final Ticker ticker;
    private long first;
    private long last = -1;
    /** When we first saw that Ratis no longer awaits an answer; empty until then. */
    private OptionalLong givenUpNanos = OptionalLong.empty();

    /** @param patience outlasts the moment in which Ratis has taken an answer and not yet counted it */
    LastAppend(FollowerInfo follower, Duration patience, Ticker ticker) {
        this.follower = follower;
        this.patience = patience;
        this.ticker = ticker;
    }

    /** Notes an append with at least one entry. */
    void sent(AppendEntriesRequestProto append) {
        first = append.getEntries(0).getIndex();
        last = first + append.getEntriesCount() - 1;
        givenUpNanos = OptionalLong.empty();
    }

    /** To be called while no append awaits its answer. A follower that answers no heartbeat either is left alone. */
    void repeatIfUnanswered(long leaderCommit) {
        if (givenUpNanos.isEmpty()) {
            givenUpNanos = OptionalLong.of(ticker.nanos());
        }
        if (follower.getMatchIndex() >= last
                || follower.getNextIndex() != last + 1
                || ticker.nanos() - givenUpNanos.getAsLong() < patience.toNanos()
                || follower.getLastRpcResponseTime().elapsedTimeMs() > 2 * patience.toMillis()) {
            return;
        }
        // A follower refuses entries that it has committed; it holds them (Raft §5.4.3).
        var _ = follower.updateMatchIndex(Math.min(follower.getCommitIndex(), leaderCommit));
        follower.setNextIndex(Math.min(last + 1, Math.max(first, follower.getMatchIndex() + 1)));
    }
}
