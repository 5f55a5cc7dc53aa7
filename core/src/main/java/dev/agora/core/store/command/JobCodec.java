package dev.agora.core.store.command;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoreFormatException;
import dev.agora.core.wireformat.store.DropMailboxRecord;
import dev.agora.core.wireformat.store.JobProgressRow;
import dev.agora.core.wireformat.store.JobRow;
import dev.agora.core.wireformat.store.UndoCopyRecord;

/** Bytes of the rows of jobs. Pure; safe for all threads. */
public final class JobCodec {
    private JobCodec() {}

    /** Bytes of what a job does. */
    public static byte[] encode(Job job) {
        JobRow.Builder row = JobRow.newBuilder();
        switch (job) {
            case Job.Messages(Command.ChangeMessages command) -> row.setMessages(MessageCodec.record(command));
            case Job.UndoCopy undo ->
                row.setUndo(UndoCopyRecord.newBuilder()
                        .setAccount(undo.account().value())
                        .setMailbox(undo.mailbox().value())
                        .addAllCopies(UidRuns.of(undo.copies()))
                        .setRefusal(ResultCodec.record(undo.refusal())));
            case Job.DropAccount(AccountId account) -> row.setAccount(account.value());
            case Job.DropMailbox(AccountId account, MailboxId mailbox) ->
                row.setMailbox(DropMailboxRecord.newBuilder()
                        .setAccount(account.value())
                        .setMailbox(mailbox.value()));
        }
        return RowCodec.seal(row.build());
    }

    /** Reads what a job does. */
    public static Job job(byte[] bytes) {
        JobRow row = RowCodec.open(JobRow.parser(), bytes);
        return switch (row.getJobCase()) {
            case MESSAGES -> new Job.Messages(MessageCodec.changeMessages(row.getMessages()));
            case UNDO ->
                new Job.UndoCopy(
                        new AccountId(row.getUndo().getAccount()),
                        new MailboxId(row.getUndo().getMailbox()),
                        UidRuns.read(row.getUndo().getCopiesList()),
                        ResultCodec.refused(row.getUndo().getRefusal()));
            case ACCOUNT -> new Job.DropAccount(new AccountId(row.getAccount()));
            case MAILBOX ->
                new Job.DropMailbox(
                        new AccountId(row.getMailbox().getAccount()),
                        new MailboxId(row.getMailbox().getMailbox()));
            case JOB_NOT_SET ->
                throw new StoreFormatException("a job is of a kind that this version does not know: update this node");
        };
    }

    /** Bytes of how far a job about messages is. */
    public static byte[] encode(JobProgress progress) {
        return RowCodec.seal(JobProgressRow.newBuilder()
                .setReached(progress.reached())
                .setResult(ResultCodec.record(progress.result()))
                .build());
    }

    /** Reads how far a job about messages is. */
    public static JobProgress progress(byte[] bytes) {
        JobProgressRow row = RowCodec.open(JobProgressRow.parser(), bytes);
        return new JobProgress(row.getReached(), ResultCodec.messagesChanged(row.getResult()));
    }
}
