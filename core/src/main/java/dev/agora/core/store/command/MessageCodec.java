package dev.agora.core.store.command;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.BlobId;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.store.row.StoreFormatException;
import dev.agora.core.wireformat.store.AppendRecord;
import dev.agora.core.wireformat.store.ArrivalRecord;
import dev.agora.core.wireformat.store.ChangeMessagesRecord;
import dev.agora.core.wireformat.store.DeliverRecord;
import dev.agora.core.wireformat.store.DeliverToRecord;
import dev.agora.core.wireformat.store.ExpungeRecord;
import dev.agora.core.wireformat.store.FlagsRecord;
import dev.agora.core.wireformat.store.MessageRecord;
import java.time.Instant;
import java.util.Optional;

/** Bytes of commands about messages. Pure. */
final class MessageCodec {
    private MessageCodec() {}

    private static MessageRecord record(NewMessage message) {
        MessageRecord.Builder record =
                record(message.body()).setSummary(UnsafeByteOperations.unsafeWrap(message.summary()));
        message.threadKeys().forEach(key -> record.addThreadKeys(ByteString.copyFrom(key)));
        return record.build();
    }

    /** Bytes alone, without what was read of them. */
    static MessageRecord.Builder record(Body body) {
        MessageRecord.Builder record = MessageRecord.newBuilder()
                .setBlob(ByteString.copyFrom(body.blob().toByteArray()))
                .setOctets(body.octets());
        if (body instanceof Body.Inline inline) {
            record.setBytes(UnsafeByteOperations.unsafeWrap(inline.bytes()));
        }
        return record;
    }

    private static NewMessage message(MessageRecord record) {
        return new NewMessage(
                body(record),
                record.getSummary().toByteArray(),
                record.getThreadKeysList().stream().map(ByteString::toByteArray).toList());
    }

    static Body body(MessageRecord record) {
        if (record.getBlob().size() != BlobId.BYTES || record.getOctets() < 0) {
            throw new StoreFormatException("a message has a name of "
                    + record.getBlob().size() + " bytes and " + Long.toUnsignedString(record.getOctets())
                    + " octets: the log entry is damaged, rebuild this node's data directory from the other nodes");
        }
        BlobId blob = BlobId.of(record.getBlob().toByteArray());
        return record.hasBytes()
                ? new Body.Inline(blob, record.getBytes().toByteArray())
                : new Body.Stored(blob, record.getOctets());
    }

    static DeliverRecord record(Command.Deliver command) {
        DeliverRecord.Builder record = DeliverRecord.newBuilder().setMessage(record(command.message()));
        for (Command.Deliver.Target target : command.recipients()) {
            record.addRecipients(DeliverToRecord.newBuilder()
                    .setAccount(target.account().value())
                    .setOwnAddress(target.ownAddress())
                    .setMailbox(target.mailbox().map(MailboxId::value).orElse(0L))
                    .setHeader(ByteString.copyFrom(target.header()))
                    .setFingerprint(ByteString.copyFrom(target.fingerprint())));
        }
        return record.build();
    }

    static Command deliver(DeliverRecord record) {
        return new Command.Deliver(
                message(record.getMessage()),
                record.getRecipientsList().stream()
                        .map(target -> new Command.Deliver.Target(
                                new AccountId(target.getAccount()),
                                target.getOwnAddress(),
                                MailboxId.ofStored(target.getMailbox()),
                                target.getHeader().toByteArray(),
                                target.getFingerprint().toByteArray()))
                        .toList());
    }

    static AppendRecord record(Command.Append command) {
        AppendRecord.Builder record =
                AppendRecord.newBuilder().setAccount(command.account().value());
        command.mailboxes().forEach(mailbox -> record.addMailboxes(mailbox.value()));
        for (Command.Append.Arrival arrival : command.messages()) {
            record.addMessages(ArrivalRecord.newBuilder()
                    .setMessage(record(arrival.message()))
                    .addAllFlags(arrival.flags())
                    .setReceivedMillis(arrival.received().toEpochMilli())
                    .setHeader(ByteString.copyFrom(arrival.header()))
                    .setFingerprint(ByteString.copyFrom(arrival.fingerprint())));
        }
        command.replaced()
                .ifPresent(
                        replaced -> record.setReplacedMailbox(replaced.mailbox().value())
                                .setReplacedUid((int) replaced.uid().value()));
        return record.build();
    }

    static Command append(AppendRecord record) {
        return new Command.Append(
                new AccountId(record.getAccount()),
                record.getMailboxesList().stream().map(MailboxId::new).toList(),
                record.getMessagesList().stream()
                        .map(arrival -> new Command.Append.Arrival(
                                message(arrival.getMessage()),
                                arrival.getFlagsList(),
                                Instant.ofEpochMilli(arrival.getReceivedMillis()),
                                arrival.getHeader().toByteArray(),
                                arrival.getFingerprint().toByteArray()))
                        .toList(),
                record.getReplacedMailbox() == 0
                        ? Optional.empty()
                        : Optional.of(new Command.Append.Replaced(
                                new MailboxId(record.getReplacedMailbox()),
                                new Uid(record.getReplacedUid() & Uid.MAX))));
    }

    static ChangeMessagesRecord record(Command.ChangeMessages command) {
        ChangeMessagesRecord.Builder record = ChangeMessagesRecord.newBuilder()
                .setAccount(command.account().value())
                .setMailbox(command.mailbox().value())
                .addAllUids(UidRuns.of(command.uids()));
        switch (command.change()) {
            case Command.Change.SetFlags flags -> record.setFlags(record(flags));
            case Command.Change.CopyTo(MailboxId target) -> record.setCopyTo(target.value());
            case Command.Change.MoveTo(MailboxId target) -> record.setMoveTo(target.value());
            case Command.Change.Expunge _ -> record.setExpunge(ExpungeRecord.getDefaultInstance());
        }
        return record.build();
    }

    private static FlagsRecord record(Command.Change.SetFlags change) {
        FlagsRecord.Builder record =
                FlagsRecord.newBuilder().setMode(change.mode().ordinal()).addAllFlags(change.flags());
        change.unchangedSince().ifPresent(position -> record.setUnchangedSince(position.value()));
        return record.build();
    }

    static Command.ChangeMessages changeMessages(ChangeMessagesRecord record) {
        return new Command.ChangeMessages(
                new AccountId(record.getAccount()),
                new MailboxId(record.getMailbox()),
                UidRuns.read(record.getUidsList()),
                change(record));
    }

    private static Command.Change change(ChangeMessagesRecord record) {
        return switch (record.getChangeCase()) {
            case FLAGS ->
                new Command.Change.SetFlags(
                        ResultCodec.pick(FlagMode.values(), record.getFlags().getMode()),
                        record.getFlags().getFlagsList(),
                        record.getFlags().hasUnchangedSince()
                                ? Optional.of(new Position(record.getFlags().getUnchangedSince()))
                                : Optional.empty());
            case COPY_TO -> new Command.Change.CopyTo(new MailboxId(record.getCopyTo()));
            case MOVE_TO -> new Command.Change.MoveTo(new MailboxId(record.getMoveTo()));
            case EXPUNGE -> new Command.Change.Expunge();
            case CHANGE_NOT_SET ->
                throw new StoreFormatException(
                        "a change of messages is of a kind that this version does not know: update this node before it can apply the log");
        };
    }
}
