package dev.agora.core.role;

import dev.agora.core.membership.Member;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.row.StoredTask;
import dev.agora.core.store.row.StoredTask.Outcome;
import java.util.Optional;
import java.util.function.Supplier;

/** Records the runs of a task that each listed node does for itself, by a timer of its own. The log knows nothing of it. Safe for all threads. */
public final class LocalTask {
    private final WallClock clock;
    private final StoredTask unrun;

    /** Published to those who ask for the status. */
    private volatile StoredTask row;

    LocalTask(TaskName name, Member self, WallClock clock) {
        this.clock = clock;
        this.unrun = StoredTask.claimed(name.toString(), Optional.empty(), self.id(), self.boot(), clock.instant());
        this.row = unrun;
    }

    /** Does a run, and records when it began, how long it took and how it ended. */
    public void run(Supplier<Outcome> work) {
        StoredTask begun = unrun.reported(Optional.empty(), clock.instant());
        Outcome outcome = work.get();
        row = begun.reported(Optional.of(outcome), clock.instant());
    }

    StoredTask row() {
        return row;
    }

    /** That the last run failed; empty when it did not. */
    Optional<String> warning() {
        return row.run()
                .flatMap(StoredTask.Run::end)
                .filter(end -> end.outcome().isFailed())
                .map(_ -> failure(unrun.name(), unrun.node()));
    }

    /** Says that a task has failed. It leaves out why: readiness shows this to anybody. */
    static String failure(String task, NodeId node) {
        return "the last run of task " + task + " on node " + node
                + " failed; that node's log and its page Tasks say why";
    }
}
