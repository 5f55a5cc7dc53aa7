package dev.agora.core.store.command;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.store.row.BlockCodec;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoreFormatException;
import dev.agora.core.wireformat.store.AnnouncedRecord;
import dev.agora.core.wireformat.store.AsHolderRecord;
import dev.agora.core.wireformat.store.ContinueRecord;
import dev.agora.core.wireformat.store.CreateAccountRecord;
import dev.agora.core.wireformat.store.DeleteAccountRecord;
import dev.agora.core.wireformat.store.EntryRecord;
import dev.agora.core.wireformat.store.FormatVersionRecord;
import dev.agora.core.wireformat.store.IfAccountInStateRecord;
import dev.agora.core.wireformat.store.IfInStateRecord;
import dev.agora.core.wireformat.store.MoveAliasRecord;
import dev.agora.core.wireformat.store.OperationRecord;
import dev.agora.core.wireformat.store.PurgeRecord;
import dev.agora.core.wireformat.store.RenameAccountRecord;
import dev.agora.core.wireformat.store.SetAliasRecord;
import dev.agora.core.wireformat.store.SetEnabledRecord;
import dev.agora.core.wireformat.store.SetPasswordRecord;
import dev.agora.core.wireformat.store.SetQuotaRecord;
import dev.agora.core.wireformat.store.SkipIdsRecord;
import dev.agora.core.wireformat.store.UploadRecord;
import java.time.Instant;
import java.util.List;

/** Bytes of log entries: a version byte, then the operations. Pure; safe for all threads. */
public final class CommandCodec {
    private CommandCodec() {}

    /** The bytes of an entry. */
    public static byte[] encode(Entry entry) {
        return encode(
                entry.time(),
                entry.operations().stream().map(CommandCodec::record).toList());
    }

    /** An entry of operations that are encoded already. */
    public static byte[] encode(Instant time, List<OperationRecord> operations) {
        return RowCodec.seal(EntryRecord.newBuilder()
                .setTimeMillis(time.toEpochMilli())
                .addAllOperations(operations)
                .build());
    }

    /** Reads an entry. @throws StoreFormatException when it is damaged or holds a command that this version does not know */
    public static Entry decode(byte[] bytes) {
        EntryRecord record = RowCodec.open(EntryRecord.parser(), bytes);
        return new Entry(
                Instant.ofEpochMilli(record.getTimeMillis()),
                record.getOperationsList().stream().map(CommandCodec::operation).toList());
    }

    /** One operation as a record. */
    public static OperationRecord record(Operation operation) {
        OperationRecord.Builder record = OperationRecord.newBuilder()
                .setIdHigh(operation.id().high())
                .setIdLow(operation.id().low())
                .setAtMillis(operation.at().toEpochMilli());
        put(record, operation.command());
        return record.build();
    }

    private static void put(OperationRecord.Builder record, Command command) {
        switch (command) {
            case Command.CreateAccount c ->
                record.setCreateAccount(
                        CreateAccountRecord.newBuilder().setAddress(c.address()).setPasswordHash(c.passwordHash()));
            case Command.SetPassword c ->
                record.setSetPassword(
                        SetPasswordRecord.newBuilder().setAddress(c.address()).setPasswordHash(c.passwordHash()));
            case Command.SetQuota c ->
                record.setSetQuota(
                        SetQuotaRecord.newBuilder().setAddress(c.address()).setOctets(c.octets()));
            case Command.SetEnabled c ->
                record.setSetEnabled(
                        SetEnabledRecord.newBuilder().setAddress(c.address()).setEnabled(c.enabled()));
            case Command.SetAlias c -> record.setSetAlias(record(c));
            case Command.MoveAlias c -> record.setMoveAlias(record(c));
            case Command.RenameAccount c -> record.setRenameAccount(record(c));
            case Command.DeleteAccount c ->
                record.setDeleteAccount(DeleteAccountRecord.newBuilder().setAddress(c.address()));
            case Command.CreateMailbox c -> record.setCreateMailbox(MailboxCodec.record(c));
            case Command.DeleteMailbox c -> record.setDeleteMailbox(MailboxCodec.record(c));
            case Command.RenameMailbox c -> record.setRenameMailbox(MailboxCodec.record(c));
            case Command.Subscribe c -> record.setSubscribe(MailboxCodec.record(c));
            case Command.Deliver c -> record.setDeliver(MessageCodec.record(c));
            case Command.Append c -> record.setAppend(MessageCodec.record(c));
            case Command.ChangeMessages c -> record.setChangeMessages(MessageCodec.record(c));
            case Command.SetMetadata c -> record.setSetMetadata(MetadataCodec.record(c));
            case Command.ChangeEmails c -> record.setChangeEmails(ObjectCodec.record(c));
            case Command.ChangeMailbox c -> record.setChangeMailbox(ObjectCodec.record(c));
            case Command.DropMailbox c -> record.setDropMailbox(MailboxCodec.record(c));
            case Command.SetObjects c -> record.setSetObjects(ObjectCodec.record(c));
            case Command.Upload c ->
                record.setUpload(UploadRecord.newBuilder()
                        .setAccount(c.account().value())
                        .setContent(MessageCodec.record(c.content())));
            case Command.IfInState c -> record.setIfInState(record(c));
            case Command.IfAccountInState c -> record.setIfAccountInState(record(c));
            case Command.Continue c -> record.setContinue(record(c));
            case Command.SkipIds c ->
                record.setSkipIds(SkipIdsRecord.newBuilder().setHighest(c.highest()));
            case Command.Purge c -> record.setPurge(PurgeRecord.newBuilder().setGraceMillis(c.graceMillis()));
            case Command.RaiseUidValidity c -> record.setRaiseUidValidity(MailboxCodec.record(c));
            case Command.Announced c ->
                record.setAnnounced(AnnouncedRecord.newBuilder()
                        .setAccount(c.account().value())
                        .setMailbox(c.mailbox().value())
                        .setBelow(c.below()));
            case Command.PutSetting c -> record.setPutSetting(SettingCodec.record(c));
            case Command.SwapSettings c -> record.setSwapSettings(SettingCodec.record(c));
            case Command.FormatVersion c ->
                record.setFormatVersion(FormatVersionRecord.newBuilder().setVersion(c.version()));
            case Command.ChangeBlock c -> record.setBlock(BlockCodec.record(c.change()));
            case Command.ChangeCoordinator c -> record.setCoordinator(CoordinatorCodec.record(c.step()));
            case Command.ClaimTask c -> record.setClaimTask(TaskCodec.record(c));
            case Command.ReportTask c -> record.setReportTask(TaskCodec.record(c));
            case Command.AsHolder c -> record.setAsHolder(record(c));
            case Command.RemoveTombstones c -> record.setRemoveTombstones(ObjectCodec.record(c));
        }
    }

    /** Reads one operation. */
    public static Operation operation(OperationRecord record) {
        OperationId id = new OperationId(record.getIdHigh(), record.getIdLow());
        return new Operation(id, Instant.ofEpochMilli(record.getAtMillis()), command(id, record));
    }

    private static Command command(OperationId id, OperationRecord r) {
        return switch (r.getCommandCase()) {
            case CREATE_ACCOUNT ->
                new Command.CreateAccount(
                        r.getCreateAccount().getAddress(), r.getCreateAccount().getPasswordHash());
            case SET_PASSWORD ->
                new Command.SetPassword(
                        r.getSetPassword().getAddress(), r.getSetPassword().getPasswordHash());
            case SET_QUOTA ->
                new Command.SetQuota(
                        r.getSetQuota().getAddress(), r.getSetQuota().getOctets());
            case SET_ENABLED ->
                new Command.SetEnabled(
                        r.getSetEnabled().getAddress(), r.getSetEnabled().getEnabled());
            case SET_ALIAS -> setAlias(r.getSetAlias());
            case MOVE_ALIAS -> moveAlias(r.getMoveAlias());
            case RENAME_ACCOUNT -> renameAccount(r.getRenameAccount());
            case DELETE_ACCOUNT ->
                new Command.DeleteAccount(r.getDeleteAccount().getAddress());
            case CREATE_MAILBOX -> MailboxCodec.create(r.getCreateMailbox());
            case DELETE_MAILBOX -> MailboxCodec.delete(r.getDeleteMailbox());
            case RENAME_MAILBOX -> MailboxCodec.rename(r.getRenameMailbox());
            case SUBSCRIBE -> MailboxCodec.subscribe(r.getSubscribe());
            case DELIVER -> MessageCodec.deliver(r.getDeliver());
            case APPEND -> MessageCodec.append(r.getAppend());
            case CHANGE_MESSAGES -> MessageCodec.changeMessages(r.getChangeMessages());
            case SET_METADATA -> MetadataCodec.setMetadata(r.getSetMetadata());
            case CHANGE_EMAILS -> ObjectCodec.changeEmails(r.getChangeEmails());
            case CHANGE_MAILBOX -> ObjectCodec.changeMailbox(r.getChangeMailbox());
            case DROP_MAILBOX -> MailboxCodec.drop(r.getDropMailbox());
            case SET_OBJECTS -> ObjectCodec.setObjects(r.getSetObjects());
            case UPLOAD ->
                new Command.Upload(
                        new AccountId(r.getUpload().getAccount()),
                        MessageCodec.body(r.getUpload().getContent()));
            case IF_IN_STATE -> ifInState(id, r.getIfInState());
            case IF_ACCOUNT_IN_STATE -> ifAccountInState(id, r.getIfAccountInState());
            case CONTINUE -> continueJob(r.getContinue());
            case SKIP_IDS -> new Command.SkipIds(r.getSkipIds().getHighest());
            case PURGE -> new Command.Purge(r.getPurge().getGraceMillis());
            case RAISE_UID_VALIDITY -> MailboxCodec.raiseValidity(r.getRaiseUidValidity());
            case ANNOUNCED -> announced(r.getAnnounced());
            case PUT_SETTING -> SettingCodec.put(r.getPutSetting());
            case SWAP_SETTINGS -> SettingCodec.swap(r.getSwapSettings());
            case FORMAT_VERSION ->
                new Command.FormatVersion(r.getFormatVersion().getVersion());
            case BLOCK -> new Command.ChangeBlock(BlockCodec.change(r.getBlock()));
            case COORDINATOR -> new Command.ChangeCoordinator(CoordinatorCodec.step(r.getCoordinator()));
            case CLAIM_TASK -> TaskCodec.claim(r.getClaimTask());
            case REPORT_TASK -> TaskCodec.report(r.getReportTask());
            case AS_HOLDER -> asHolder(id, r.getAsHolder());
            case REMOVE_TOMBSTONES -> ObjectCodec.removeTombstones(r.getRemoveTombstones());
            case COMMAND_NOT_SET ->
                throw new StoreFormatException(
                        "operation " + id
                                + " is of a kind that this version does not know: update this node before it can apply the log");
        };
    }

    private static SetAliasRecord record(Command.SetAlias command) {
        return SetAliasRecord.newBuilder()
                .setAddress(command.address())
                .setAlias(command.alias())
                .setPresent(command.isPresent())
                .build();
    }

    private static MoveAliasRecord record(Command.MoveAlias command) {
        return MoveAliasRecord.newBuilder()
                .setAlias(command.alias())
                .setFrom(command.from())
                .setTo(command.to())
                .build();
    }

    private static Command moveAlias(MoveAliasRecord record) {
        return new Command.MoveAlias(record.getAlias(), record.getFrom(), record.getTo());
    }

    private static RenameAccountRecord record(Command.RenameAccount command) {
        return RenameAccountRecord.newBuilder()
                .setAccount(command.account().value())
                .setAddress(command.address())
                .build();
    }

    private static Command renameAccount(RenameAccountRecord record) {
        return new Command.RenameAccount(new AccountId(record.getAccount()), record.getAddress());
    }

    private static Command announced(AnnouncedRecord record) {
        return new Command.Announced(
                new AccountId(record.getAccount()), new MailboxId(record.getMailbox()), record.getBelow());
    }

    private static Command setAlias(SetAliasRecord record) {
        return new Command.SetAlias(record.getAddress(), record.getAlias(), record.getPresent());
    }

    private static IfInStateRecord record(Command.IfInState command) {
        return IfInStateRecord.newBuilder()
                .setAccount(command.account().value())
                .setType(command.type().ordinal())
                .setPosition(command.state().value())
                .setOperation(inner(command.command()))
                .build();
    }

    private static Command ifInState(OperationId id, IfInStateRecord record) {
        if (record.getOperation().hasIfInState()
                || record.getType() < 0
                || record.getType() >= ChangeType.values().length) {
            throw new StoreFormatException("operation " + id
                    + " depends on what this version does not know: update this node before it can apply the log");
        }
        return new Command.IfInState(
                new AccountId(record.getAccount()),
                ChangeType.values()[record.getType()],
                new Position(record.getPosition()),
                command(id, record.getOperation()));
    }

    private static IfAccountInStateRecord record(Command.IfAccountInState command) {
        return IfAccountInStateRecord.newBuilder()
                .setAddress(command.address())
                .setState(command.state())
                .setOperation(inner(command.command()))
                .build();
    }

    private static Command ifAccountInState(OperationId id, IfAccountInStateRecord record) {
        return new Command.IfAccountInState(record.getAddress(), record.getState(), command(id, record.getOperation()));
    }

    /** A command that another one holds. It has no id and no time of its own. */
    private static OperationRecord inner(Command command) {
        OperationRecord.Builder operation = OperationRecord.newBuilder();
        put(operation, command);
        return operation.build();
    }

    private static AsHolderRecord record(Command.AsHolder command) {
        return AsHolderRecord.newBuilder()
                .setTask(command.task())
                .setToken(command.token())
                .setOperation(inner(command.command()))
                .build();
    }

    private static Command asHolder(OperationId id, AsHolderRecord record) {
        return new Command.AsHolder(record.getTask(), record.getToken(), command(id, record.getOperation()));
    }

    private static ContinueRecord record(Command.Continue command) {
        return ContinueRecord.newBuilder()
                .setAccount(command.account().value())
                .setIdHigh(command.job().high())
                .setIdLow(command.job().low())
                .build();
    }

    private static Command continueJob(ContinueRecord record) {
        return new Command.Continue(
                new AccountId(record.getAccount()), new OperationId(record.getIdHigh(), record.getIdLow()));
    }
}
