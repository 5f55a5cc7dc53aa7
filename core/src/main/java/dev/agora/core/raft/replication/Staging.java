package dev.agora.core.raft.replication;

import static dev.agora.core.raft.log.RatisInternals.call;
import static dev.agora.core.raft.log.RatisInternals.open;

import java.lang.reflect.Method;
import java.time.Duration;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;

/**
 * Sees to it that the staging of one follower ends. Staging is the time in which a leader of Ratis lets a new member catch up before it changes the
 * group; meanwhile it makes no other change. Ratis 3.3.0 leaves it unfinished in three ways, see docs/adr/0062. Confined to the thread that sends the log to
 * that follower.
 */
final class Staging {
    /** A new member that has not answered for so long is given up. It may ask again. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private static final Method CATCH_UP = open(
            () -> Class.forName("org.apache.ratis.server.impl.FollowerInfoImpl").getDeclaredMethod("catchUp"));

    private final RaftServer.Division server;
    private final LeaderState leader;
    private final FollowerInfo follower;
    private boolean isEnding;

    Staging(RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
        this.server = server;
        this.leader = leader;
        this.follower = follower;
    }

    /** Whether the follower is being staged and is no member yet. */
    boolean isUnderWay() {
        return leader.isFollowerBootstrapping(follower) && !isMember();
    }

    /** To be called before each message to the follower. Does not block. */
    void advance() {
        if (isEnding || !leader.isFollowerBootstrapping(follower)) {
            return;
        }
        if (isMember()) {
            isEnding = true;
            // The sender holds a lock of its own, so it must not wait for the server's.
            Thread.ofVirtual().name("raft-staged-" + follower.getId()).start(this::end);
        } else if (matchesItsCommits() || isSilent()) {
            // Ratis judges a new member only when it reports progress, or when the leader has nothing else to do.
            leader.onFollowerSuccessAppendEntries(follower);
        }
    }

    private boolean isMember() {
        return server.getRaftConf().getPeer(follower.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER) != null;
    }

    /**
     * Counts what the follower has committed as present on it (Raft §5.4.3), and tells whether that is news. Ratis counts only entries that this sender
     * brought, and there are none for a follower that got the whole log in an earlier attempt.
     */
    private boolean matchesItsCommits() {
        return follower.updateMatchIndex(
                Math.min(follower.getCommitIndex(), server.getRaftLog().getLastCommittedIndex()));
    }

    private boolean isSilent() {
        return follower.getLastRpcResponseTime().elapsedTimeMs() > SILENCE.toMillis();
    }

    /** Ratis does this only for a voter that has just joined. It stops sending to all the others as soon as one staging fails. */
    private void end() {
        synchronized (server) {
            var _ = call(() -> CATCH_UP.invoke(follower));
        }
    }
}
