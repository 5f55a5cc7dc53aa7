package dev.agora.core.node.admin;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agora.core.admin.AdminException;
import dev.agora.core.model.NodeId;
import dev.agora.core.push.TestMembers;
import dev.agora.core.raft.log.LogStatus;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which nodes can be removed. Node 2 is a front end; gossip has forgotten voter 3 and listener 4. */
class DepartureTest {
    private static final LogStatus GROUP = new LogStatus(
            Optional.empty(),
            LogStatus.Role.LEADER,
            Optional.of(new NodeId(1)),
            1,
            1,
            List.of(new NodeId(1), new NodeId(3)),
            List.of(new NodeId(4)));

    @Test
    void refusesANodeThatNeverWasAndNamesTheOthers() {
        assertThatThrownBy(() -> require(9)).hasMessage("there is no node 9 to remove; this node knows 1, 2, 3, 4");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void acceptsANodeOfGossipOrOfTheGroup(int node) {
        assertThatCode(() -> require(node)).doesNotThrowAnyException();
    }

    private static void require(int node) throws AdminException {
        Departure.requireKnown(new NodeId(node), new TestMembers(1, 2).view(), GROUP);
    }
}
