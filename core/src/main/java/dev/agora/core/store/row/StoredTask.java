package dev.agora.core.store.row;

import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * A task that one node of the cluster runs, as the replicated store knows it.
 *
 * @param revision rises with each claim and each report; a claim names the revision that it saw
 * @param token the revision that the present holder's claim made; what the task writes carries it
 * @param node the holder
 * @param boot the start of that node that claimed the task: after a restart the node claims it anew
 * @param since command time of the claim
 * @param run the last run, perhaps that of an earlier holder; empty before the first one
 */
public record StoredTask(
        String name, long revision, long token, NodeId node, BootId boot, Instant since, Optional<Run> run) {
    /** The row after a claim; a run that the earlier holder did not end has failed. */
    public static StoredTask claimed(String name, Optional<StoredTask> before, NodeId node, BootId boot, Instant now) {
        long revision = before.map(StoredTask::revision).orElse(0L) + 1;
        Optional<Run> last = before.flatMap(row -> row.isRunning()
                ? row.reported(Optional.of(new Outcome(true, "node " + row.node + " did not end it")), now).run
                : row.run);
        return new StoredTask(name, revision, revision, node, boot, now, last);
    }

    /** The row after a report: a run goes on, or begins, when there is no outcome yet. */
    public StoredTask reported(Optional<Outcome> outcome, Instant now) {
        Instant began = run.filter(last -> isRunning()).map(Run::began).orElse(now);
        Run reported = new Run(began, outcome.map(how -> new End(now, how)));
        return new StoredTask(name, revision + 1, token, node, boot, since, Optional.of(reported));
    }

    /** Whether a run has begun and not ended. */
    public boolean isRunning() {
        return run.filter(last -> last.end().isEmpty()).isPresent();
    }

    /** How the present holder's last run ended; empty before its first one, and during a run. */
    public Optional<Outcome> holdersOutcome() {
        return run.filter(_ -> revision > token).flatMap(Run::end).map(End::outcome);
    }

    /**
     * One run. Its times are command times.
     *
     * @param end empty while the run goes on
     */
    public record Run(Instant began, Optional<End> end) {}

    /** The end of a run. */
    public record End(Instant at, Outcome outcome) {}

    /**
     * The outcome of a run.
     *
     * @param words what it did, or why it failed
     */
    public record Outcome(boolean isFailed, String words) {}
}
