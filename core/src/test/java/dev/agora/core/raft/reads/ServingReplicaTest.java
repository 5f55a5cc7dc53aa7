package dev.agora.core.raft.reads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.NodeId;
import dev.agora.core.raft.reads.ServingReplica.Heard;
import dev.agora.core.wireformat.raft.GroupAnswer;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which replica serves a front end. */
class ServingReplicaTest {
    private static final Heard NEAR = heard(1, true, 100);
    private static final Heard FARTHER = heard(2, true, 190);
    private static final Heard FAR = heard(3, true, 900);
    private static final Heard LOST = heard(4, false, 10);

    @Test
    void theNearestOneThatKnowsALeaderServes() {
        assertThat(ServingReplica.choose(List.of(FAR, LOST, NEAR), Optional.empty()))
                .contains(NEAR);
        assertThat(ServingReplica.choose(List.of(LOST), Optional.empty())).contains(LOST);
        assertThat(ServingReplica.choose(List.of(), Optional.of(NEAR.node()))).isEmpty();
    }

    @Test
    void thePresentOneStaysUnlessAnotherIsMuchBetter() {
        assertThat(ServingReplica.choose(List.of(NEAR, FARTHER), Optional.of(FARTHER.node())))
                .contains(FARTHER);
        assertThat(ServingReplica.choose(List.of(NEAR, FAR), Optional.of(FAR.node())))
                .contains(NEAR);
        assertThat(ServingReplica.choose(List.of(FAR, LOST), Optional.of(LOST.node())))
                .contains(FAR);
    }

    private static Heard heard(int node, boolean isLed, long nanos) {
        return new Heard(
                new NodeId(node),
                GroupAnswer.newBuilder().setLeader(isLed ? 1 : 0).build(),
                nanos);
    }
}
