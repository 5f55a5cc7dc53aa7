package dev.agora.core.store.apply;

import dev.agora.core.model.Reason;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.TaskCodec;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredTask;
import dev.agora.core.store.row.Table;
import java.time.Instant;
import java.util.Optional;

/**
 * Applies the claims of tasks and the reports of their runs. A claim is compared with the task's row, never with a
 * clock: nodes decide by themselves when a holder has been silent for too long, and of several that claim the same row
 * the first one gets it.
 */
final class TaskCommands {
    private TaskCommands() {}

    static OperationResult claim(WriteSet writes, Command.ClaimTask command, Instant now) {
        Optional<StoredTask> before = writes.reads().task(command.task());
        if (before.map(StoredTask::revision).orElse(0L) != command.seen()) {
            throw new Refusal(
                    Reason.OTHER_STATE, "task " + command.task() + " was claimed or reported on in the meantime");
        }
        return put(writes, StoredTask.claimed(command.task(), before, command.node(), command.boot(), now));
    }

    static OperationResult report(WriteSet writes, Command.ReportTask command, Instant now) {
        return put(writes, held(writes, command.task(), command.token()).reported(command.outcome(), now));
    }

    /** The row of a task whose present holder has {@code token}; refused when another node has claimed the task since. */
    static StoredTask held(WriteSet writes, String task, long token) {
        return writes.reads()
                .task(task)
                .filter(row -> row.token() == token)
                .orElseThrow(() -> new Refusal(Reason.OTHER_STATE, "another node has claimed task " + task));
    }

    private static OperationResult put(WriteSet writes, StoredTask task) {
        writes.put(Table.META, Keys.task(task.name()), TaskCodec.encode(task));
        return new OperationResult.Done();
    }
}
