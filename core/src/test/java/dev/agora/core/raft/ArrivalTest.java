package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.membership.FakeMembership;
import dev.agora.core.membership.Member;
import dev.agora.core.membership.MembershipView;
import dev.agora.core.membership.NodeMetadata;
import dev.agora.core.membership.SampleMembers;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ClusterId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.MemberState;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ReplicaKind;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.raft.readiness.Hindrance.Kind;
import dev.agora.core.raft.readiness.Readiness;
import dev.agora.core.raft.readiness.ReadinessBoard;
import dev.agora.core.raft.replication.IncomingSnapshots;
import dev.agora.core.runtime.Lane;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** When a node says that it takes mail. */
class ArrivalTest {
    private static final Duration ELECTION = Duration.ofSeconds(1);

    private final AtomicLong nanos = new AtomicLong();
    private final Log log = new Log();
    private final ReadinessBoard board = new ReadinessBoard(nanos::get);
    private final Lane lane = new Lane("raft-1");
    private final Arrival arrival = arrivalOf(ReplicaKind.VOTER);

    @AfterEach
    void close() {
        lane.close();
    }

    /** A heartbeat, and what follows it on the lane. */
    private Readiness beat(Runnable step) {
        CompletableFuture.runAsync(step, lane::execute)
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
        CompletableFuture.runAsync(() -> {}, lane::execute)
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
        return board.now();
    }

    @Test
    void isReadyOnceAMajorityConfirmsThatItHasCaughtUp() {
        log.leader = Optional.of(new NodeId(2));
        assertThat(beat(arrival::member).isReady()).isFalse();

        log.confirms = true;

        assertThat(beat(arrival::member).isReady()).isTrue();
    }

    @Test
    void isNotReadyBeforeItHasAppliedWhatWasAcknowledgedWhenItAsked() {
        log.leader = Optional.of(new NodeId(2));
        log.confirms = true;
        log.committed = 7;
        assertThat(beat(arrival::member).isReady()).isFalse();

        log.committed = 20; // A busy cluster is always ahead.
        log.applied = 6;
        assertThat(beat(arrival::member).isolation())
                .hasValueSatisfying(why -> assertThat(why).endsWith("up to entry 7"));

        log.applied = 7;
        assertThat(beat(arrival::member).isReady()).isTrue();
    }

    @Test
    void isCutOffWhenNoLeaderWasSeenForAnElectionTimeout() {
        log.leader = Optional.of(new NodeId(2));
        log.confirms = true;
        beat(arrival::member);

        log.leader = Optional.empty();
        nanos.addAndGet(10 * ELECTION.toNanos()); // The heartbeat was late: nobody knows since when there is no leader.
        assertThat(beat(arrival::member).isReady()).isTrue();
        nanos.addAndGet(ELECTION.toNanos() + 1);

        assertThat(beat(arrival::member).hindrances()).singleElement().satisfies(cause -> {
            assertThat(cause.kind()).isEqualTo(Kind.NO_MAJORITY);
            assertThat(cause.reason()).isEqualTo("no majority of the voters 1, 2, 3 is in sight; missing: 2, 3");
        });
    }

    @Test
    void namesARemedyWhenVotersWhoLiveElectNobodyForLong() {
        log.voters = List.of(new NodeId(1));
        assertThat(beat(arrival::member).isolation().orElseThrow()).endsWith("have no leader yet");

        nanos.addAndGet(11 * ELECTION.toNanos());

        assertThat(beat(arrival::member).isolation().orElseThrow()).endsWith("raise raft.election-timeout");
    }

    @Test
    void blamesNoElectionWhenAFrontEndGetsNoAnswer() {
        log.voters = List.of(new NodeId(1));
        Arrival frontEnd = arrivalOf(ReplicaKind.NONE);

        assertThat(beat(frontEnd::member).isolation().orElseThrow())
                .contains("no leader answers this front end in time; look at its links");
    }

    @Test
    void namesAVoterThatCameBackAsAFrontEnd() {
        Member self = first(ReplicaKind.VOTER);
        NodeMetadata none = first(ReplicaKind.NONE).metadata();
        Member frontEnd = new Member(new NodeId(2), new BootId(2, 2), MemberState.ALIVE, none);
        MembershipView view = new MembershipView(self, List.of(self, frontEnd));

        assertThat(Leaderless.words(List.of(self.id(), frontEnd.id()), view, true))
                .isEqualTo("no majority of the voters 1, 2 is in sight; missing: 2; node 2 runs with cluster.replica ="
                        + " none: start it as a voter again, and take it out by 'agora cluster leave'");
    }

    @Test
    void blamesNoDiskWhenOneVoterIsEmptyAndAnotherDown() {
        NodeMetadata empty = first(ReplicaKind.VOTER).metadata();
        Member self =
                new Member(new NodeId(1), new BootId(1, 1), MemberState.ALIVE, empty.withCluster(new ClusterId(1, 1)));
        Member wiped = new Member(new NodeId(2), new BootId(2, 2), MemberState.ALIVE, empty);

        assertThat(Leaderless.words(log.voters, new MembershipView(self, List.of(self, wiped)), true))
                .isEqualTo("no majority of the voters 1, 2, 3 is in sight; missing: 2, 3; node 2 runs without its data,"
                        + " and has no vote until there is a leader");
    }

    @Test
    void seesANewLeaderBeforeTheNextHeartbeat() {
        log.leader = Optional.of(new NodeId(2));
        log.confirms = true;
        beat(arrival::member);
        log.leader = Optional.empty();
        beat(arrival::member);
        nanos.addAndGet(ELECTION.toNanos() + 1);
        assertThat(beat(arrival::member).isReady()).isFalse();

        log.leader = Optional.of(new NodeId(3));

        await().atMost(Duration.ofSeconds(30)).until(() -> board.now().isReady());
    }

    @Test
    void takesNoMailWhileItsReplicaIsClosed() {
        log.leader = Optional.of(new NodeId(2));
        log.confirms = true;
        beat(arrival::member);
        beat(() -> arrival.waits("waits for a vote"));
        assertThat(board.now().isReady()).isTrue();

        Readiness closed = beat(() -> {
            arrival.outside();
            arrival.waits("its replica does not open");
        });

        assertThat(closed.isolation()).contains("its replica does not open");
    }

    @Test
    void awaitsNoEntryThatWasLostWithItsLeader() {
        log.leader = Optional.of(new NodeId(2));
        log.confirms = true;
        log.committed = 1000;
        assertThat(beat(arrival::member).isReady()).isFalse();
        log.leader = Optional.empty();
        beat(arrival::member);

        log.committed = 3;
        log.applied = 3;
        log.leader = Optional.of(new NodeId(1));

        assertThat(beat(arrival::member).isReady()).isTrue();
    }

    /** A log that does what the test says. */
    private static final class Log implements ReplicatedLog {
        private volatile Optional<NodeId> leader = Optional.empty();
        private volatile List<NodeId> voters = List.of(new NodeId(1), new NodeId(2), new NodeId(3));
        private volatile boolean confirms;
        private volatile long committed = 1;
        private volatile long applied = 1;

        @Override
        public CompletionStage<CommitOutcome<byte[]>> submit(byte[] entry) {
            throw new IllegalStateException("nothing is written here");
        }

        @Override
        public CompletionStage<CommitOutcome<Long>> readIndex() {
            return CompletableFuture.completedFuture(
                    confirms ? new CommitOutcome.Committed<>(committed) : new CommitOutcome.NotLeader<>(leader));
        }

        @Override
        public LogStatus status() {
            return new LogStatus(Optional.empty(), LogStatus.Role.FOLLOWER, leader, 1, applied, voters, List.of());
        }
    }

    /** Of a node that sees only itself. */
    private Arrival arrivalOf(ReplicaKind kind) {
        return new Arrival(
                FakeMembership.alone(first(kind)),
                log,
                board,
                lane,
                nanos::get,
                ELECTION,
                new IncomingSnapshots(nanos::get));
    }

    private static Member first(ReplicaKind kind) {
        NodeId id = new NodeId(1);
        return new Member(id, new BootId(1, 1), MemberState.ALIVE, SampleMembers.metadata(id, kind, Optional.empty()));
    }
}
