package dev.agora.core.store.command;

import com.google.protobuf.ByteString;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.EmailId;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Position;
import dev.agora.core.model.SetEdit;
import dev.agora.core.model.Uid;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoreFormatException;
import dev.agora.core.store.row.StoredObject;
import dev.agora.core.store.row.Tombstone;
import dev.agora.core.wireformat.store.ChangeEmailsRecord;
import dev.agora.core.wireformat.store.ChangeMailboxRecord;
import dev.agora.core.wireformat.store.EmailChangeRecord;
import dev.agora.core.wireformat.store.ObjectChangeRecord;
import dev.agora.core.wireformat.store.ObjectRow;
import dev.agora.core.wireformat.store.RemoveTombstonesRecord;
import dev.agora.core.wireformat.store.SetObjectsRecord;
import dev.agora.core.wireformat.store.TombstoneRecord;
import java.util.Optional;

/** Bytes of commands that name objects by their ids, and of small objects. Pure; safe for all threads. */
public final class ObjectCodec {
    private ObjectCodec() {}

    static ChangeEmailsRecord record(Command.ChangeEmails command) {
        ChangeEmailsRecord.Builder record =
                ChangeEmailsRecord.newBuilder().setAccount(command.account().value());
        for (EmailChange change : command.changes()) {
            EmailChangeRecord.Builder one =
                    EmailChangeRecord.newBuilder().setEmail(change.email().value());
            switch (change) {
                case EmailChange.Destroy _ -> one.setDestroyed(true);
                case EmailChange.Update update -> {
                    one.setKeywordsReplaced(update.keywords().replaces())
                            .addAllKeywordsAdded(update.keywords().added())
                            .addAllKeywordsRemoved(update.keywords().removed())
                            .setMailboxesReplaced(update.mailboxes().replaces());
                    update.mailboxes().added().forEach(mailbox -> one.addMailboxesAdded(mailbox.value()));
                    update.mailboxes().removed().forEach(mailbox -> one.addMailboxesRemoved(mailbox.value()));
                }
            }
            record.addChanges(one);
        }
        return record.build();
    }

    static Command changeEmails(ChangeEmailsRecord record) {
        return new Command.ChangeEmails(
                new AccountId(record.getAccount()),
                record.getChangesList().stream().map(ObjectCodec::change).toList());
    }

    private static EmailChange change(EmailChangeRecord record) {
        EmailId email = new EmailId(record.getEmail());
        return record.getDestroyed()
                ? new EmailChange.Destroy(email)
                : new EmailChange.Update(
                        email,
                        new SetEdit<>(
                                record.getKeywordsReplaced(),
                                record.getKeywordsAddedList(),
                                record.getKeywordsRemovedList()),
                        new SetEdit<>(
                                record.getMailboxesReplaced(),
                                record.getMailboxesAddedList().stream()
                                        .map(MailboxId::new)
                                        .toList(),
                                record.getMailboxesRemovedList().stream()
                                        .map(MailboxId::new)
                                        .toList()));
    }

    static ChangeMailboxRecord record(Command.ChangeMailbox command) {
        ChangeMailboxRecord.Builder record = ChangeMailboxRecord.newBuilder()
                .setAccount(command.account().value())
                .setMailbox(command.mailbox().map(MailboxId::value).orElse(0L));
        MailboxFields fields = command.fields();
        fields.parent().ifPresent(record::setParent);
        fields.name().ifPresent(record::setName);
        fields.role().ifPresent(record::setRole);
        fields.sortOrder().ifPresent(record::setSortOrder);
        fields.isSubscribed().ifPresent(record::setSubscribed);
        return record.build();
    }

    static Command changeMailbox(ChangeMailboxRecord record) {
        return new Command.ChangeMailbox(
                new AccountId(record.getAccount()),
                MailboxId.ofStored(record.getMailbox()),
                new MailboxFields(
                        when(record.hasParent(), record.getParent()),
                        when(record.hasName(), record.getName()),
                        when(record.hasRole(), record.getRole()),
                        when(record.hasSortOrder(), record.getSortOrder()),
                        when(record.hasSubscribed(), record.getSubscribed())));
    }

    private static <T> Optional<T> when(boolean isGiven, T value) {
        return isGiven ? Optional.of(value) : Optional.empty();
    }

    static SetObjectsRecord record(Command.SetObjects command) {
        SetObjectsRecord.Builder record = SetObjectsRecord.newBuilder()
                .setAccount(command.account().value())
                .setKind(command.kind().number());
        for (ObjectChange change : command.changes()) {
            ObjectChangeRecord.Builder one = ObjectChangeRecord.newBuilder().setId(change.id());
            change.value().ifPresent(value -> one.setValue(ByteString.copyFrom(value)));
            record.addChanges(one);
        }
        return record.build();
    }

    static Command setObjects(SetObjectsRecord record) {
        return new Command.SetObjects(
                new AccountId(record.getAccount()),
                ObjectKind.of(record.getKind())
                        .orElseThrow(() -> new StoreFormatException("objects of kind " + record.getKind()
                                + " are not known to this version: update this node before it can apply the log")),
                record.getChangesList().stream()
                        .map(change -> new ObjectChange(
                                change.getId(),
                                when(change.hasValue(), change.getValue().toByteArray())))
                        .toList());
    }

    static RemoveTombstonesRecord record(Command.RemoveTombstones command) {
        RemoveTombstonesRecord.Builder record =
                RemoveTombstonesRecord.newBuilder().setAccount(command.account().value());
        for (Tombstone tombstone : command.tombstones()) {
            TombstoneRecord.Builder one =
                    TombstoneRecord.newBuilder().setPosition(tombstone.at().value());
            switch (tombstone) {
                case Tombstone.OfObject(ChangeType type, long object, var _) ->
                    one.setType(type.ordinal()).setId(object);
                case Tombstone.OfUid(MailboxId mailbox, Uid uid, var _) ->
                    one.setMailbox(mailbox.value()).setId(uid.value());
            }
            record.addTombstones(one);
        }
        return record.build();
    }

    static Command removeTombstones(RemoveTombstonesRecord record) {
        return new Command.RemoveTombstones(
                new AccountId(record.getAccount()),
                record.getTombstonesList().stream().map(ObjectCodec::tombstone).toList());
    }

    private static Tombstone tombstone(TombstoneRecord record) {
        Position at = new Position(record.getPosition());
        if (record.getMailbox() > 0) {
            return new Tombstone.OfUid(new MailboxId(record.getMailbox()), new Uid(record.getId()), at);
        }
        ChangeType[] types = ChangeType.values();
        if (record.getType() < 0 || record.getType() >= types.length) {
            throw new StoreFormatException("objects of type " + record.getType()
                    + " are not known to this version: update this node before it can apply the log");
        }
        return new Tombstone.OfObject(types[record.getType()], record.getId(), at);
    }

    /** The row of a small object. */
    public static byte[] encode(StoredObject object) {
        return RowCodec.seal(ObjectRow.newBuilder()
                .setCreated(object.created().value())
                .setChanged(object.changed().value())
                .setValue(ByteString.copyFrom(object.value()))
                .build());
    }

    /** Reads a row with its key. */
    public static StoredObject object(byte[] key, byte[] bytes) {
        ObjectRow row = RowCodec.open(ObjectRow.parser(), bytes);
        return new StoredObject(
                Keys.objectIn(key),
                new Position(row.getCreated()),
                new Position(row.getChanged()),
                row.getValue().toByteArray());
    }
}
