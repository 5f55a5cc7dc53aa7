package dev.agora.core.bus.switching;

import dev.agora.core.membership.CoordinatorReport;
import dev.agora.core.store.command.CoordinatorStep;
import dev.agora.core.store.row.CoordinatorValue;

/** An action that the {@link SwitchPlan} asks for. Actions are carried out one at a time, in order. */
sealed interface SwitchEffect {
    /**
     * Opens the target beside the coordinator in use, which makes room when both listen on one address; answered by
     * {@link SwitchEvent.BesideOpened} or {@link SwitchEvent.BesideFailed}.
     */
    record OpenBeside(long epoch, CoordinatorValue target) implements SwitchEffect {}

    /**
     * Closes the target. A coordinator that was closed to make room is opened again; {@link SwitchEvent.NotReopened}
     * reports if that fails.
     */
    record DropBeside(long epoch, String why) implements SwitchEffect {}

    /** Puts the target in use. Frames still go to the previous coordinator too. */
    record SwitchTo(long epoch) implements SwitchEffect {}

    /** Closes the coordinator that was in use before the switch to that epoch. */
    record CloseOld(long epoch) implements SwitchEffect {}

    /** Opens a value in the place of the one in use, because its switch was missed; answered by {@link SwitchEvent.Used}. */
    record Use(long epoch, CoordinatorValue value) implements SwitchEffect {}

    /** Tries again to open this node's override, which stands for that epoch; answered by {@link SwitchEvent.Used}. */
    record UseOverride(long epoch) implements SwitchEffect {}

    /** Gossips this node's progress to the other nodes. */
    record Report(CoordinatorReport report) implements SwitchEffect {}

    /** Brings a step into the log. */
    record Propose(CoordinatorStep step) implements SwitchEffect {}

    /** Brings this node's own settings into the log as the first value. */
    record ProposeFirst() implements SwitchEffect {}
}
