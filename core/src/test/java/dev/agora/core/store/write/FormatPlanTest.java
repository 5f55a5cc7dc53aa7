package dev.agora.core.store.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.model.NodeId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The log switches to a format when each member has said that it applies it, whether it is there or not. */
class FormatPlanTest {
    private static final NodeId ONE = new NodeId(1);
    private static final NodeId TWO = new NodeId(2);
    private static final NodeId THREE = new NodeId(3);
    private static final List<NodeId> GROUP = List.of(THREE, ONE, TWO);

    @Test
    void waitsForTheLastMember() {
        FormatPlan plan = FormatPlan.of(GROUP, Map.of(ONE, 3, TWO, 2, THREE, 1), 2);

        assertThat(plan).isEqualTo(new FormatPlan(1, List.of(THREE)));
        assertThat(plan.refusal(1))
                .isEqualTo("the cluster runs format 1 until node 3 is updated, or taken out by 'agora cluster remove'");
    }

    @Test
    void reachesWhatAllApplyAndNoMoreThanWasWanted() {
        assertThat(FormatPlan.of(GROUP, Map.of(ONE, 5, TWO, 4, THREE, 3), 4))
                .isEqualTo(new FormatPlan(3, List.of(THREE)));
        assertThat(FormatPlan.of(GROUP, Map.of(ONE, 5, TWO, 4, THREE, 3), 2)).isEqualTo(new FormatPlan(2, List.of()));
    }

    @Test
    void waitsForAMemberThatNobodyHasHeardYet() {
        assertThat(FormatPlan.of(GROUP, Map.of(ONE, 2, TWO, 2), 2)).isEqualTo(new FormatPlan(0, List.of(THREE)));
    }
}
