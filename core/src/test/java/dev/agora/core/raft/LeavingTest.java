package dev.agora.core.raft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.model.NodeId;
import dev.agora.core.push.TestMembers;
import dev.agora.core.raft.log.LogStatus;
import dev.agora.core.runtime.Ticker;
import dev.agora.core.runtime.UnknownOutcomeException;
import dev.agora.core.store.NoOtherNodes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an operator is told when a node is not removed. */
class LeavingTest {
    /** A leader may have taken the request before it fell silent. */
    @Test
    void callsTheOutcomeUnknownWhenTimeRunsOut() {
        LogStatus leaderless =
                new LogStatus(Optional.empty(), LogStatus.Role.FOLLOWER, Optional.empty(), 1, 1, List.of(), List.of());
        Leaving leaving = new Leaving(
                () -> leaderless, new TestMembers(1), new NoOtherNodes(), Duration.ofSeconds(1), Ticker.system());

        assertThatThrownBy(() -> leaving.remove(new NodeId(2), Duration.ofMillis(1)))
                .isInstanceOf(UnknownOutcomeException.class)
                .hasMessageContaining("agora cluster recover");
    }
}
