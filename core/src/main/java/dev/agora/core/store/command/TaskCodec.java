package dev.agora.core.store.command;

import dev.agora.core.model.BootId;
import dev.agora.core.model.NodeId;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoreFormatException;
import dev.agora.core.store.row.StoredTask;
import dev.agora.core.store.row.StoredTask.End;
import dev.agora.core.store.row.StoredTask.Outcome;
import dev.agora.core.store.row.StoredTask.Run;
import dev.agora.core.wireformat.store.ClaimTaskRecord;
import dev.agora.core.wireformat.store.ReportTaskRecord;
import dev.agora.core.wireformat.store.TaskEndRecord;
import dev.agora.core.wireformat.store.TaskRow;
import dev.agora.core.wireformat.store.TaskRunRow;
import java.time.Instant;
import java.util.Optional;

/** Bytes of tasks and of the commands that claim them and report on them. Pure; safe for all threads. */
public final class TaskCodec {
    private TaskCodec() {}

    static ClaimTaskRecord record(Command.ClaimTask command) {
        return ClaimTaskRecord.newBuilder()
                .setTask(command.task())
                .setSeen(command.seen())
                .setNode(command.node().value())
                .setBootHigh(command.boot().high())
                .setBootLow(command.boot().low())
                .build();
    }

    static Command claim(ClaimTaskRecord record) {
        return new Command.ClaimTask(
                record.getTask(),
                record.getSeen(),
                node(record.getNode()),
                new BootId(record.getBootHigh(), record.getBootLow()));
    }

    static ReportTaskRecord record(Command.ReportTask command) {
        ReportTaskRecord.Builder record =
                ReportTaskRecord.newBuilder().setTask(command.task()).setToken(command.token());
        command.outcome().ifPresent(outcome -> record.setEnd(record(outcome)));
        return record.build();
    }

    static Command report(ReportTaskRecord record) {
        return new Command.ReportTask(
                record.getTask(),
                record.getToken(),
                record.hasEnd() ? Optional.of(outcome(record.getEnd())) : Optional.empty());
    }

    /** Bytes of a task's row. */
    public static byte[] encode(StoredTask task) {
        TaskRow.Builder row = TaskRow.newBuilder()
                .setRevision(task.revision())
                .setToken(task.token())
                .setNode(task.node().value())
                .setBootHigh(task.boot().high())
                .setBootLow(task.boot().low())
                .setSinceMillis(task.since().toEpochMilli());
        task.run().ifPresent(run -> {
            TaskRunRow.Builder last =
                    TaskRunRow.newBuilder().setBeganMillis(run.began().toEpochMilli());
            run.end()
                    .ifPresent(
                            end -> last.setEndedMillis(end.at().toEpochMilli()).setEnd(record(end.outcome())));
            row.setRun(last);
        });
        return RowCodec.seal(row.build());
    }

    /** Reads a row with its key. */
    public static StoredTask decode(byte[] key, byte[] bytes) {
        TaskRow row = RowCodec.open(TaskRow.parser(), bytes);
        return new StoredTask(
                Keys.taskIn(key),
                row.getRevision(),
                row.getToken(),
                node(row.getNode()),
                new BootId(row.getBootHigh(), row.getBootLow()),
                Instant.ofEpochMilli(row.getSinceMillis()),
                row.hasRun() ? Optional.of(run(row.getRun())) : Optional.empty());
    }

    private static Run run(TaskRunRow row) {
        return new Run(
                Instant.ofEpochMilli(row.getBeganMillis()),
                row.hasEnd()
                        ? Optional.of(new End(Instant.ofEpochMilli(row.getEndedMillis()), outcome(row.getEnd())))
                        : Optional.empty());
    }

    private static TaskEndRecord record(Outcome outcome) {
        return TaskEndRecord.newBuilder()
                .setFailed(outcome.isFailed())
                .setWords(outcome.words())
                .build();
    }

    private static Outcome outcome(TaskEndRecord record) {
        return new Outcome(record.getFailed(), record.getWords());
    }

    private static NodeId node(int value) {
        if (value < 1) {
            throw new StoreFormatException("a task is held by node " + value
                    + ", which cannot be: rebuild this node's data directory from the other nodes");
        }
        return new NodeId(value);
    }
}
