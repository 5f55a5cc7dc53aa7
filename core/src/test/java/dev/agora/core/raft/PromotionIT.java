package dev.agora.core.raft;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.agora.core.model.HostPort;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.peer.PeerNames;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** A read-only replica becomes a voter. */
class PromotionIT {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);
    private static final List<HostPort> SEEDS = List.of(new HostPort("127.0.0.1", 0));

    /** Goal: no deadlock with the listener's election timer. Method: Ratis logs that it stops the timer, under the server's lock, and is held there until the timer wants that lock. */
    @Test
    void takesEntriesThoughItsTimerWokeDuringThePromotion(@TempDir Path home) throws IOException {
        LoggerContext logs = (LoggerContext) LoggerFactory.getILoggerFactory();
        try (TestCluster cluster = new TestCluster(home, 1000, 3, ELECTION_TIMEOUT)) {
            RaftNode first = cluster.start(1, "n1", List.of()).node();
            cluster.commit("one");
            cluster.start(2, "n2", SEEDS);
            await().atMost(LONG).until(() -> first.status().voters().size() == 2);
            cluster.kind = ReplicaKind.READ_ONLY;
            TestCluster.Running third = cluster.start(3, "n3", SEEDS);
            await().atMost(LONG)
                    .until(() -> third.node().readiness().now().isReady()
                            && third.node().isInGroup());
            Hold hold = new Hold(PeerNames.peerId(third.directory().identity().founder()));
            cluster.stop(3);
            logs.addTurboFilter(hold);
            try {
                cluster.kind = ReplicaKind.VOTER;
                cluster.start(3, "n3", SEEDS);

                RecoveryIT.awaitVoters(cluster, 3);
                cluster.commit("two");
                cluster.awaitEntries("one", "two");
            } finally {
                logs.getTurboFilterList().remove(hold);
            }
        }
    }

    /** Delays a peer when its promotion is about to stop its timer. */
    private static final class Hold extends TurboFilter {

        private final RaftPeerId peer;

        Hold(RaftPeerId peer) {
            this.peer = peer;
        }

        @Override
        public FilterReply decide(
                Marker marker, Logger logger, Level level, String format, Object[] values, Throwable thrown) {
            if ("{}: shutdown {}".equals(format)
                    && peer.equals(values[0])
                    && values[1] instanceof Thread timer
                    && StackWalker.getInstance()
                            .walk(frames -> frames.anyMatch(
                                    frame -> frame.getMethodName().equals("updateConfiguration")))) {
                await().atMost(LONG).until(() -> !timer.isAlive() || timer.getState() == Thread.State.BLOCKED);
            }
            return FilterReply.NEUTRAL;
        }
    }
}
