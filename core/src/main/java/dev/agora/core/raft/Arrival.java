package dev.agora.core.raft;

import dev.agora.core.membership.Membership;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.raft.log.ReplicatedLog;
import dev.agora.core.raft.readiness.Hindrance.Kind;
import dev.agora.core.raft.readiness.ReadinessBoard;
import dev.agora.core.raft.replication.IncomingSnapshots;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Ticker;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the {@link ReadinessBoard}, and the log on change and every 5 seconds, why this node has not joined its cluster yet; and later, when
 * the cluster is out of reach. A node has joined once it is in the group and has proved that its replica shows what was acknowledged.
 * Confined to the raft lane.
 */
final class Arrival {
    private static final Logger log = LoggerFactory.getLogger(Arrival.class);
    /** After so many election timeouts without a leader the operator is told what to look at. */
    private static final int FAILED_ELECTIONS = 10;

    private static final Duration REPORT = Duration.ofSeconds(5);
    /** Between heartbeats: in its first seconds a member looks until it has joined, and later whenever it has no leader. */
    private static final Duration STEP = Duration.ofMillis(50);

    private static final Duration HASTE = Duration.ofSeconds(10);

    private final NodeId self;
    private final Membership membership;
    private final ReplicatedLog reads;
    private final ReadinessBoard readiness;
    private final Lane lane;
    private final Ticker ticker;
    private final Duration electionTimeout;
    private final IncomingSnapshots copy;
    private boolean isMember;
    private boolean isLed;
    private boolean isLooking;
    private boolean isProving;
    private OptionalLong readIndex = OptionalLong.empty(); // What must be applied before it has joined.
    private long memberNanos; // When this node last became a member.
    private long lostNanos; // When it was first seen without the last leader.
    private long saidNanos;
    private String said = "";

    Arrival(
            Membership membership,
            ReplicatedLog reads,
            ReadinessBoard readiness,
            Lane lane,
            Ticker ticker,
            Duration electionTimeout,
            IncomingSnapshots copy) {
        this.copy = copy;
        this.self = membership.view().self().id();
        this.membership = membership;
        this.reads = reads;
        this.readiness = readiness;
        this.lane = lane;
        this.ticker = ticker;
        this.electionTimeout = electionTimeout;
    }

    /** The replica has closed, or is not in the group any more: what it waits for is a reason again. */
    void outside() {
        isMember = false;
        readIndex = OptionalLong.empty();
    }

    /** Says why this node is not in the group. What a member waits for besides, such as a vote, keeps it from nothing. */
    void waits(String reason) {
        if (!isMember) {
            say(reason);
        }
    }

    /** Looks whether this member of the group reaches a leader, and proves once that it has caught up. To be called with each heartbeat. */
    void member() {
        long now = ticker.nanos();
        if (!isMember) {
            isMember = true;
            memberNanos = now;
            isLed = true;
        }
        LogStatus status = reads.status();
        boolean wasLed = isLed;
        isLed = status.leader().isPresent();
        if (isLed) {
            readiness.clear(Kind.NO_MAJORITY);
        } else if (wasLed) {
            lostNanos = now;
        }
        if (!isJoined()) {
            prove(status);
            if (readIndex.isPresent() || now - memberNanos < HASTE.toNanos()) {
                lookAgainSoon();
            }
        } else if (!isLed) {
            if (now - lostNanos > electionTimeout.toNanos()) {
                readiness.hinder(Kind.NO_MAJORITY, leaderless(status, lostNanos));
            }
            lookAgainSoon();
        }
    }

    /** The same for a node without a replica, which is a guest of the cluster that serves it, unless there is a {@code refusal}. */
    void frontEnd(Optional<String> refusal) {
        if (refusal.isPresent()) {
            outside();
            waits(refusal.get());
        } else if (reads.status().cluster().isEmpty()) {
            waits("looks for a replica that serves it (cluster.replica = none)");
        } else {
            member();
        }
    }

    private boolean isJoined() {
        return readiness.now().isJoined();
    }

    private String leaderless(LogStatus status, long sinceNanos) {
        boolean lasts = ticker.nanos() - sinceNanos > FAILED_ELECTIONS * electionTimeout.toNanos();
        return Leaderless.words(status.voters(), membership.view(), lasts);
    }

    private void prove(LogStatus status) {
        if (status.leader().isEmpty()) {
            readIndex = OptionalLong.empty(); // A new epoch may go on from a shorter log.
            memberWaits("waits: " + leaderless(status, Math.max(memberNanos, lostNanos)));
        } else if (readIndex.isPresent()) {
            joinIfCaughtUp(status);
        } else if (!isProving) {
            isProving = true;
            memberWaits("asks what the cluster has acknowledged");
            reads.readIndex().whenComplete((index, failure) -> lane.execute(() -> proved(index)));
        }
    }

    private void proved(@Nullable CommitOutcome<Long> outcome) {
        isProving = false;
        if (isMember && outcome instanceof CommitOutcome.Committed<Long>(Long index)) {
            readIndex = OptionalLong.of(index);
            joinIfCaughtUp(reads.status());
        }
    }

    private void joinIfCaughtUp(LogStatus status) {
        if (status.appliedIndex() < readIndex.orElseThrow()) {
            memberWaits("fetches what the cluster has acknowledged, up to entry " + readIndex.orElseThrow());
            return;
        }
        readIndex = OptionalLong.empty();
        said = "";
        readiness.clear(Kind.JOINING);
    }

    private void lookAgainSoon() {
        if (!isLooking) {
            isLooking = true;
            var _ = lane.after(STEP, () -> {
                isLooking = false;
                if (isMember) {
                    member();
                }
            });
        }
    }

    /** The first election and the first proof take a moment on each start: they are no news. */
    private void memberWaits(String reason) {
        if (ticker.nanos() - memberNanos > 2 * electionTimeout.toNanos()) {
            say(reason);
        } else {
            readiness.hinder(Kind.JOINING, reason);
        }
    }

    private void say(String wait) {
        String alone = membership.loneliness();
        String reason = copy.progress().orElse(wait) + (alone.isEmpty() ? "" : "; " + alone);
        readiness.hinder(Kind.JOINING, reason);
        if (!reason.equals(said) || ticker.nanos() - saidNanos > REPORT.toNanos()) {
            said = reason;
            saidNanos = ticker.nanos();
            log.info("joining: node {} {}", self, reason);
        }
    }
}
