package dev.agora.core.bus.switching;

import dev.agora.core.membership.CoordinatorReport;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.NodeId;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.CoordinatorStep;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.CoordinatorValue;
import dev.agora.core.store.row.StoredCoordinator;
import dev.agora.core.store.row.StoredCoordinator.Outcome;
import dev.agora.core.store.row.StoredCoordinator.Phase;
import dev.agora.spi.CoordinatorException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Changes the cluster's coordinator for an operator, and waits until the switch has ended. Blocks its caller; safe for
 * all threads.
 */
public final class CoordinatorChange {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

    private final CoordinatorSwitch present;

    /** Changes what {@code present} follows. */
    public CoordinatorChange(CoordinatorSwitch present) {
        this.present = present;
    }

    /** The phase of a switch, and each node's report on it. */
    public record Progress(long epoch, String phase, SortedMap<NodeId, CoordinatorReport> nodes) {
        /** Copies the map. */
        public Progress {
            nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        }
    }

    /** The outcome of a change of the coordinator. */
    public sealed interface Result {
        /** All live nodes use the new value. */
        record Switched(long epoch) implements Result {}

        /** The requested value is already in force. */
        record Unchanged(long epoch) implements Result {}

        /** The change was refused before it began. */
        record Refused(String reason) implements Result {}

        /** Nothing was changed, because another change is under way or came between. */
        record Overtaken(String reason) implements Result {}

        /** The value stays as it was; the reasons are by node. */
        record RolledBack(long epoch, SortedMap<NodeId, String> reasons) implements Result {}

        /** The outcome is not known yet. */
        record Unknown(String reason) implements Result {}
    }

    /** Sets the value; {@code progress} is told of each move, on this thread. */
    public Result set(String type, Map<String, String> given, Consumer<Progress> progress) {
        return present.present()
                .map(row -> change(row, type, given, progress))
                .orElseGet(
                        () -> new Result.Refused(
                                "the cluster has not stored its first coordinator yet: it does so when a leader is elected; try again in a moment"));
    }

    /** Sets the value only in place of the one that is in force in {@code seen}. The log decides, so of two such calls one is overtaken. */
    public Result replace(StoredCoordinator seen, String type, Map<String, String> given, Consumer<Progress> progress) {
        // The last epoch of such a row is that of its target: the log would take the step once the target is in force.
        return seen.phase() instanceof Phase.Prepare
                ? new Result.Overtaken("another change of the coordinator is under way")
                : change(seen, type, given, progress);
    }

    private Result change(
            StoredCoordinator before, String type, Map<String, String> given, Consumer<Progress> progress) {
        Optional<String> problem = problem(type, given);
        if (problem.isPresent()) {
            return new Result.Refused(problem.get());
        }
        Map<String, String> shared = present.maker().shared(type, given);
        Optional<String> local =
                given.keySet().stream().filter(key -> !shared.containsKey(key)).findFirst();
        if (local.isPresent()) {
            return new Result.Refused("the field '" + local.get()
                    + "' is not shared between nodes: leave it out here, and set coordinator." + local.get()
                    + " on each node");
        }
        boolean isSame = before.phase() instanceof Phase.Stable
                && before.value().type().equals(type)
                && present.fields().open(before.value()).filter(shared::equals).isPresent();
        if (isSame) {
            return new Result.Unchanged(before.epoch());
        }
        CoordinatorValue target;
        try {
            target = present.fields().seal(type, shared);
        } catch (IllegalArgumentException tooLarge) {
            return new Result.Refused(Objects.requireNonNullElse(tooLarge.getMessage(), "too large"));
        }
        return switch (present.write(new CoordinatorStep.Prepare(before.lastEpoch(), target))) {
            case CommitOutcome.Committed<Applied>(Applied applied) ->
                applied.result() instanceof OperationResult.Refused refused
                        ? new Result.Overtaken(refused.text())
                        : follow(before.lastEpoch() + 1, progress);
            case CommitOutcome.Rejected<Applied>(String reason) -> new Result.Refused(reason);
            case CommitOutcome.NotLeader<Applied> _ ->
                new Result.Refused("no node that leads can be reached: nothing was changed, try again");
            case CommitOutcome.Unknown<Applied>(String reason) ->
                new Result.Unknown(reason + "; it may have been done: look with 'agora coordinator get'");
        };
    }

    private Optional<String> problem(String type, Map<String, String> given) {
        try {
            present.maker().make(type, given).close();
            return Optional.empty();
        } catch (CoordinatorException | IllegalArgumentException wrong) {
            return Optional.of(Objects.requireNonNullElse(wrong.getMessage(), wrong.toString()));
        }
    }

    private Result follow(long epoch, Consumer<Progress> progress) {
        long deadline = present.ticker().nanos() + LIMIT.toNanos();
        Progress told = new Progress(0, "", new TreeMap<>());
        while (present.ticker().nanos() - deadline < 0
                && !Thread.currentThread().isInterrupted()) {
            Optional<StoredCoordinator> row = present.present();
            Progress now =
                    new Progress(epoch, row.map(CoordinatorChange::phase).orElse(""), new TreeMap<>(present.reports()));
            if (!now.equals(told)) {
                told = now;
                progress.accept(now);
            }
            Optional<Result> ended = row.flatMap(stored -> ended(stored, epoch));
            if (ended.isPresent()) {
                return ended.get();
            }
            LockSupport.parkNanos(LOOK_AGAIN.toNanos());
        }
        return new Result.Unknown("the change with epoch " + epoch + " has not ended within " + LIMIT.toSeconds()
                + " s; 'agora coordinator get' shows how far it is");
    }

    private static Optional<Result> ended(StoredCoordinator row, long epoch) {
        Optional<Outcome> last = row.last().filter(outcome -> outcome.epoch() == epoch);
        if (last.isPresent()) {
            return last.map(outcome ->
                    outcome.switched() ? new Result.Switched(epoch) : new Result.RolledBack(epoch, outcome.reasons()));
        }
        boolean isOvertaken = row.lastEpoch() > epoch;
        return isOvertaken
                ? Optional.of(new Result.Unknown("the change with epoch " + epoch
                        + " has ended and another one came after it; 'agora coordinator get' shows the present value"))
                : Optional.empty();
    }

    /** The phase in words. */
    public static String phase(StoredCoordinator row) {
        return switch (row.phase()) {
            case Phase.Stable _ -> "stable";
            case Phase.Prepare _ -> "prepare";
            case Phase.Switching _ -> "switch";
        };
    }
}
