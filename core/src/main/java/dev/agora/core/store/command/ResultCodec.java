package dev.agora.core.store.command;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.PositionRange;
import dev.agora.core.model.Reason;
import dev.agora.core.model.Uid;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoreFormatException;
import dev.agora.core.wireformat.store.AccountChangedRecord;
import dev.agora.core.wireformat.store.AppendedRecord;
import dev.agora.core.wireformat.store.AppliedRecord;
import dev.agora.core.wireformat.store.DeliveredRecord;
import dev.agora.core.wireformat.store.DeliveredToRecord;
import dev.agora.core.wireformat.store.DoneRecord;
import dev.agora.core.wireformat.store.EntryResultsRecord;
import dev.agora.core.wireformat.store.MailboxChangedRecord;
import dev.agora.core.wireformat.store.MessagesChangedRecord;
import dev.agora.core.wireformat.store.ObjectOutcomeRecord;
import dev.agora.core.wireformat.store.ObjectsChangedRecord;
import dev.agora.core.wireformat.store.RefusedRecord;
import dev.agora.core.wireformat.store.RunningRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes and decodes the results of operations. Pure; safe for all threads. */
public final class ResultCodec {
    private ResultCodec() {}

    /** The results of an entry's operations, in their order. */
    public static byte[] encode(List<Applied> results) {
        EntryResultsRecord.Builder record = EntryResultsRecord.newBuilder();
        results.forEach(applied -> record.addResults(record(applied)));
        return RowCodec.seal(record.build());
    }

    /** Reads the results of an entry. */
    public static List<Applied> decode(byte[] bytes) {
        return RowCodec.open(EntryResultsRecord.parser(), bytes).getResultsList().stream()
                .map(ResultCodec::applied)
                .toList();
    }

    /** One result as a record. */
    public static AppliedRecord record(Applied applied) {
        AppliedRecord.Builder record = AppliedRecord.newBuilder()
                .setPosition(applied.position().value())
                .setEntryIndex(applied.entryIndex())
                .setWork(applied.work());
        switch (applied.result()) {
            case OperationResult.Refused r -> record.setRefused(record(r));
            case OperationResult.AccountChanged r ->
                record.setAccount(
                        AccountChangedRecord.newBuilder().setAccount(r.account().value()));
            case OperationResult.MailboxChanged r ->
                record.setMailbox(MailboxChangedRecord.newBuilder()
                        .setMailbox(r.mailbox().value())
                        .setName(r.name()));
            case OperationResult.Delivered r -> record.setDelivered(delivered(r));
            case OperationResult.Appended r ->
                record.setAppended(AppendedRecord.newBuilder()
                        .setUidValidity((int) r.uidValidity())
                        .addAllUids(UidRuns.of(r.uids())));
            case OperationResult.MessagesChanged r -> record.setChanged(record(r));
            case OperationResult.ObjectsChanged r -> record.setObjects(record(r));
            case OperationResult.Running r -> record.setRunning(RunningRecord.getDefaultInstance());
            case OperationResult.Done r -> record.setDone(DoneRecord.getDefaultInstance());
        }
        return record.build();
    }

    /** Reads one result. */
    public static Applied applied(AppliedRecord record) {
        return new Applied(
                result(record), new Position(record.getPosition()), record.getEntryIndex(), record.getWork());
    }

    private static OperationResult result(AppliedRecord r) {
        return switch (r.getResultCase()) {
            case REFUSED -> refused(r.getRefused());
            case ACCOUNT ->
                new OperationResult.AccountChanged(new AccountId(r.getAccount().getAccount()));
            case MAILBOX ->
                new OperationResult.MailboxChanged(
                        new MailboxId(r.getMailbox().getMailbox()),
                        r.getMailbox().getName());
            case DELIVERED ->
                new OperationResult.Delivered(r.getDelivered().getRecipientsList().stream()
                        .map(ResultCodec::recipient)
                        .toList());
            case APPENDED ->
                new OperationResult.Appended(
                        r.getAppended().getUidValidity() & Uid.MAX,
                        UidRuns.read(r.getAppended().getUidsList()));
            case CHANGED -> messagesChanged(r.getChanged());
            case OBJECTS ->
                new OperationResult.ObjectsChanged(r.getObjects().getOutcomesList().stream()
                        .map(outcome -> new OperationResult.ObjectOutcome(
                                outcome.getId(),
                                outcome.hasRefused() ? Optional.of(refused(outcome.getRefused())) : Optional.empty()))
                        .toList());
            case RUNNING -> new OperationResult.Running();
            case DONE -> new OperationResult.Done();
            case RESULT_NOT_SET ->
                throw new StoreFormatException(
                        "a result is of a kind that this version does not know: update this node");
        };
    }

    static RefusedRecord record(OperationResult.Refused result) {
        return RefusedRecord.newBuilder()
                .setReason(result.reason().ordinal())
                .setText(result.text())
                .build();
    }

    static OperationResult.Refused refused(RefusedRecord record) {
        return new OperationResult.Refused(pick(Reason.values(), record.getReason()), record.getText());
    }

    private static ObjectsChangedRecord record(OperationResult.ObjectsChanged result) {
        ObjectsChangedRecord.Builder record = ObjectsChangedRecord.newBuilder();
        for (OperationResult.ObjectOutcome outcome : result.outcomes()) {
            ObjectOutcomeRecord.Builder one = ObjectOutcomeRecord.newBuilder().setId(outcome.id());
            outcome.refusal().ifPresent(refusal -> one.setRefused(record(refusal)));
            record.addOutcomes(one);
        }
        return record.build();
    }

    static MessagesChangedRecord record(OperationResult.MessagesChanged result) {
        MessagesChangedRecord.Builder record = MessagesChangedRecord.newBuilder()
                .setUidValidity((int) result.uidValidity())
                .addAllCopied(UidRuns.of(result.copied()))
                .addAllMade(UidRuns.of(result.made()))
                .addAllModified(UidRuns.of(result.modified()))
                .setCount(result.count());
        for (PositionRange range : result.ranges()) {
            record.addRanges(range.first().value()).addRanges(range.last().value());
        }
        return record.build();
    }

    static OperationResult.MessagesChanged messagesChanged(MessagesChangedRecord record) {
        List<PositionRange> ranges = new ArrayList<>();
        for (int index = 0; index + 1 < record.getRangesCount(); index += 2) {
            ranges.add(new PositionRange(
                    new Position(record.getRanges(index)), new Position(record.getRanges(index + 1))));
        }
        return new OperationResult.MessagesChanged(
                record.getUidValidity() & Uid.MAX,
                UidRuns.read(record.getCopiedList()),
                UidRuns.read(record.getMadeList()),
                UidRuns.read(record.getModifiedList()),
                ranges,
                record.getCount());
    }

    private static DeliveredRecord delivered(OperationResult.Delivered result) {
        DeliveredRecord.Builder record = DeliveredRecord.newBuilder();
        for (OperationResult.Recipient recipient : result.recipients()) {
            record.addRecipients(DeliveredToRecord.newBuilder()
                    .setOutcome(recipient.outcome().ordinal())
                    .setPosition(recipient.position().value()));
        }
        return record.build();
    }

    private static OperationResult.Recipient recipient(DeliveredToRecord record) {
        return new OperationResult.Recipient(
                pick(OperationResult.DeliveryOutcome.values(), record.getOutcome()),
                new Position(record.getPosition()));
    }

    static <T> T pick(T[] values, int ordinal) {
        if (ordinal < 0 || ordinal >= values.length) {
            throw new StoreFormatException("value " + ordinal + " is not known to this version: update this node");
        }
        return values[ordinal];
    }
}
