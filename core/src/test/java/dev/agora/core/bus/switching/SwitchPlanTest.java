package dev.agora.core.bus.switching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agora.core.membership.CoordinatorReport;
import dev.agora.core.membership.CoordinatorReport.Stage;
import dev.agora.core.model.NodeId;
import dev.agora.core.store.apply.CoordinatorSteps;
import dev.agora.core.store.command.CoordinatorStep;
import dev.agora.core.store.row.StoredCoordinator;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** One node's plan where coordinators need the same address: what is opened again, and in which order. */
class SwitchPlanTest {
    private static final long AGAIN = SwitchPlan.USE_AGAIN.toNanos();
    private static final StoredCoordinator FIRST = CoordinatorSteps.after(
            Optional.empty(), new CoordinatorStep.First(SwitchSim.value("Zenoh")), Instant.EPOCH);
    private static final Trouble IN_USE = new Trouble("the port is in use", false);

    private final SwitchPlan plan = new SwitchPlan(1, Optional.empty(), false);

    private static StoredCoordinator after(StoredCoordinator row, CoordinatorStep step) {
        return CoordinatorSteps.after(Optional.of(row), step, Instant.EPOCH);
    }

    private static StoredCoordinator prepared(StoredCoordinator row) {
        return after(row, new CoordinatorStep.Prepare(row.lastEpoch(), SwitchSim.value("Default")));
    }

    private List<SwitchEffect> see(StoredCoordinator row, long nowNanos) {
        SwitchEvent seen = new SwitchEvent.Observed(Optional.of(row), false, Map.of(), Optional.empty());
        return plan.step(seen, nowNanos).stream()
                .filter(effect -> !(effect instanceof SwitchEffect.Report))
                .toList();
    }

    @Test
    void opensTheValueInForceAgainWhenItCouldNotBeOpenedAfterAChangeThatFailed() {
        see(FIRST, 0);
        StoredCoordinator preparing = prepared(FIRST);
        see(preparing, 0);
        plan.step(new SwitchEvent.BesideFailed(2, new Trouble("refused", true)), 0);
        plan.step(new SwitchEvent.NotReopened(IN_USE), 0);

        assertThat(see(preparing, AGAIN)).as("the target may have its address").isEmpty();
        StoredCoordinator back =
                after(preparing, new CoordinatorStep.Rollback(2, new TreeMap<>(Map.of(new NodeId(1), "refused"))));
        assertThat(see(back, AGAIN - 1)).hasOnlyElementsOfType(SwitchEffect.DropBeside.class);
        assertThat(plan.report()).isEqualTo(new CoordinatorReport(1, Stage.IN_USE, IN_USE.why()));
        assertThat(see(back, AGAIN)).containsExactly(new SwitchEffect.Use(1, SwitchSim.value("Zenoh")));

        plan.step(new SwitchEvent.Used(1, Optional.empty()), AGAIN);
        assertThat(see(back, 3 * AGAIN)).isEmpty();
        assertThat(plan.report()).isEqualTo(new CoordinatorReport(1, Stage.IN_USE, ""));
    }

    @Test
    void opensTheOverrideAgainAndNotTheClustersValue() {
        SwitchPlan overridden = new SwitchPlan(0, Optional.of(IN_USE), true);
        SwitchEvent seen = new SwitchEvent.Observed(Optional.of(FIRST), false, Map.of(), Optional.empty());

        assertThat(overridden.step(seen, AGAIN))
                .contains(new SwitchEffect.UseOverride(1))
                .noneMatch(SwitchEffect.Use.class::isInstance);
        assertThat(overridden.report().isOverridden()).isTrue();
    }

    @Test
    void closesWhatIsBesideBeforeItUsesAValueWhoseSwitchItMissed() {
        see(FIRST, 0);
        StoredCoordinator preparing = prepared(FIRST);
        see(preparing, 0);
        plan.step(new SwitchEvent.BesideOpened(2), 0);
        StoredCoordinator back = after(preparing, new CoordinatorStep.Rollback(2, new TreeMap<>()));
        StoredCoordinator missed = after(prepared(back), new CoordinatorStep.Switch(3));

        assertThat(see(missed, 1))
                .containsExactly(
                        new SwitchEffect.DropBeside(2, "another change came"),
                        new SwitchEffect.Use(3, SwitchSim.value("Default")));
    }

    @Test
    void blamesNoNodeThatIsStillOpeningWhenAnotherOneCannot() {
        StoredCoordinator preparing = prepared(FIRST);
        Map<NodeId, CoordinatorReport> live = Map.of(
                new NodeId(1), new CoordinatorReport(2, Stage.READY, ""),
                new NodeId(2), new CoordinatorReport(2, Stage.OPENING, ""),
                new NodeId(3), new CoordinatorReport(2, Stage.FAILED, "no such file"));

        assertThat(lead(preparing, live, 0)).as("node 2 may fail too").isEmpty();
        assertThat(lead(preparing, live, SwitchPlan.FIRST_TRY.toNanos()))
                .containsExactly(rollback(Map.of(new NodeId(3), "no such file")));

        long late = SwitchPlan.PREPARE_LIMIT.toNanos();
        assertThat(lead(preparing, live, late))
                .containsExactly(
                        rollback(Map.of(new NodeId(2), "did not open it in time", new NodeId(3), "no such file")));
    }

    @Test
    void saysThatItOpensTheTargetBeforeItDoes() {
        SwitchEvent seen = new SwitchEvent.Observed(Optional.of(prepared(FIRST)), false, Map.of(), Optional.empty());

        assertThat(plan.step(seen, 0))
                .containsExactly(
                        new SwitchEffect.Report(new CoordinatorReport(2, Stage.OPENING, "")),
                        new SwitchEffect.OpenBeside(2, SwitchSim.value("Default")));
    }

    @Test
    void beginsNoSecondTryWhileAStartHangs() {
        plan.step(new SwitchEvent.NotReopened(IN_USE), 0);
        assertThat(see(FIRST, AGAIN))
                .hasOnlyElementsOfType(SwitchEffect.Use.class)
                .hasSize(1);

        assertThat(see(FIRST, 3 * AGAIN)).isEmpty();

        plan.step(new SwitchEvent.Used(1, Optional.of(IN_USE)), 3 * AGAIN);
        assertThat(see(FIRST, 4 * AGAIN)).hasSize(1);
    }

    private List<SwitchEffect> lead(StoredCoordinator row, Map<NodeId, CoordinatorReport> live, long nowNanos) {
        SwitchEvent seen = new SwitchEvent.Observed(Optional.of(row), true, live, Optional.empty());
        return plan.step(seen, nowNanos).stream()
                .filter(SwitchEffect.Propose.class::isInstance)
                .toList();
    }

    private static SwitchEffect rollback(Map<NodeId, String> reasons) {
        return new SwitchEffect.Propose(new CoordinatorStep.Rollback(2, new TreeMap<>(reasons)));
    }
}
