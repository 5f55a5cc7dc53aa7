package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agora.core.model.NodeId;
import dev.agora.core.raft.log.LogStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** When a voter begins an election without waiting for the election timeout. */
class SuccessionTest {
    private static final NodeId LEADER = new NodeId(1);
    private static final List<NodeId> VOTERS = List.of(LEADER, new NodeId(2), new NodeId(3));
    /** Longer than all pauses of one decision. */
    private static final Duration DECIDED = Duration.ofSeconds(2);

    private static final Duration STAGGER = Duration.ofMillis(500);

    private final AtomicReference<LogStatus> status = new AtomicReference<>(follower(LEADER, 7));
    private final List<NodeId> elections = new CopyOnWriteArrayList<>();

    private static LogStatus follower(NodeId leader, long term) {
        return new LogStatus(
                Optional.empty(), LogStatus.Role.FOLLOWER, Optional.of(leader), term, 0, VOTERS, List.of());
    }

    private Succession voter(int id) {
        return new Succession(new NodeId(id), status::get, elections::add, STAGGER);
    }

    @Test
    void beginsWhenTheLeadersProcessHasDied() {
        voter(2).died(LEADER);

        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(elections).containsExactly(LEADER));
    }

    @Test
    void leavesOutOtherNodesAndLeadersThatHaveASuccessor() {
        voter(2).died(new NodeId(3));
        // Node 3 gives node 2 time, which is elected behind its first look.
        new Succession(new NodeId(3), () -> status.getAndSet(follower(new NodeId(2), 8)), elections::add, STAGGER)
                .died(LEADER);

        await().during(DECIDED).atMost(DECIDED.multipliedBy(5)).until(elections::isEmpty);
    }
}
