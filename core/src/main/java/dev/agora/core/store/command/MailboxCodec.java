package dev.agora.core.store.command;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.wireformat.store.CreateMailboxRecord;
import dev.agora.core.wireformat.store.DeleteMailboxRecord;
import dev.agora.core.wireformat.store.DropMailboxByIdRecord;
import dev.agora.core.wireformat.store.RaiseUidValidityRecord;
import dev.agora.core.wireformat.store.RenameMailboxRecord;
import dev.agora.core.wireformat.store.SubscribeRecord;

/** Bytes of commands that create, rename and delete mailboxes. Pure; safe for all threads. */
final class MailboxCodec {
    private MailboxCodec() {}

    static CreateMailboxRecord record(Command.CreateMailbox command) {
        return CreateMailboxRecord.newBuilder()
                .setAccount(command.account().value())
                .setName(command.name())
                .setRole(command.role())
                .build();
    }

    static Command create(CreateMailboxRecord record) {
        return new Command.CreateMailbox(new AccountId(record.getAccount()), record.getName(), record.getRole());
    }

    static DeleteMailboxRecord record(Command.DeleteMailbox command) {
        return DeleteMailboxRecord.newBuilder()
                .setAccount(command.account().value())
                .setName(command.name())
                .build();
    }

    static Command delete(DeleteMailboxRecord record) {
        return new Command.DeleteMailbox(new AccountId(record.getAccount()), record.getName());
    }

    static RenameMailboxRecord record(Command.RenameMailbox command) {
        return RenameMailboxRecord.newBuilder()
                .setAccount(command.account().value())
                .setFrom(command.from())
                .setTo(command.to())
                .build();
    }

    static Command rename(RenameMailboxRecord record) {
        return new Command.RenameMailbox(new AccountId(record.getAccount()), record.getFrom(), record.getTo());
    }

    static SubscribeRecord record(Command.Subscribe command) {
        return SubscribeRecord.newBuilder()
                .setAccount(command.account().value())
                .setName(command.name())
                .setSubscribed(command.subscribed())
                .build();
    }

    static Command subscribe(SubscribeRecord record) {
        return new Command.Subscribe(new AccountId(record.getAccount()), record.getName(), record.getSubscribed());
    }

    static DropMailboxByIdRecord record(Command.DropMailbox command) {
        return DropMailboxByIdRecord.newBuilder()
                .setAccount(command.account().value())
                .setMailbox(command.mailbox().value())
                .setRemovesEmails(command.removesEmails())
                .build();
    }

    static Command drop(DropMailboxByIdRecord record) {
        return new Command.DropMailbox(
                new AccountId(record.getAccount()), new MailboxId(record.getMailbox()), record.getRemovesEmails());
    }

    static RaiseUidValidityRecord record(Command.RaiseUidValidity command) {
        return RaiseUidValidityRecord.newBuilder()
                .setAccount(command.account().value())
                .setMailbox(command.mailbox().value())
                .setFormer(command.former())
                .build();
    }

    static Command raiseValidity(RaiseUidValidityRecord record) {
        return new Command.RaiseUidValidity(
                new AccountId(record.getAccount()), new MailboxId(record.getMailbox()), record.getFormer());
    }
}
