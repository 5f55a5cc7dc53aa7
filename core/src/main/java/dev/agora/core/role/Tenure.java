package dev.agora.core.role;

import dev.agora.core.model.CommitOutcome;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** The right of one run of a task to write to the cluster. It ends when another node claims the task, also for what this node has sent by then. Safe for all threads. */
public final class Tenure {
    private final OperationWriter writer;
    private final UnaryOperator<Command> fence;

    /** @param fence gives a command the token of the task's holder */
    public Tenure(OperationWriter writer, UnaryOperator<Command> fence) {
        this.writer = writer;
        this.fence = fence;
    }

    /**
     * Writes a command, and waits until this node shows it.
     *
     * @throws IOException when it was refused, as it is when another node has claimed the task, or is not known to be done; the run should end then
     */
    public OperationResult write(Command command) throws IOException {
        return switch (writer.write(fence.apply(command))) {
            case CommitOutcome.Committed<Applied>(Applied applied) -> {
                if (applied.result() instanceof OperationResult.Refused(var _, String text)) {
                    throw new IOException(text);
                }
                yield applied.result();
            }
            case CommitOutcome.Rejected<Applied>(String reason) -> throw new IOException(reason);
            case CommitOutcome.NotLeader<Applied> _ -> throw new IOException("no node that leads can be reached");
            case CommitOutcome.Unknown<Applied>(String reason) -> throw new IOException(reason);
        };
    }
}
