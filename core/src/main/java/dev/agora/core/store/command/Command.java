package dev.agora.core.store.command;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.BootId;
import dev.agora.core.model.ChangeType;
import dev.agora.core.model.EmailChange;
import dev.agora.core.model.FlagMode;
import dev.agora.core.model.MailboxFields;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.NodeId;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.model.UidSet;
import dev.agora.core.store.row.BlockChange;
import dev.agora.core.store.row.StoredTask;
import dev.agora.core.store.row.Tombstone;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A change of the replicated state. All that is random or timed was chosen before and travels inside. Byte arrays are not copied: do not change them. */
public sealed interface Command {
    /** A command that works within one account. */
    sealed interface OfAccount extends Command {
        /** That account. */
        AccountId account();
    }

    /** Creates an account with INBOX, Drafts, Sent, Trash, Junk and Archive; the address is lower case. */
    record CreateAccount(String address, String passwordHash) implements Command {}

    /** Replaces a password's hash. */
    record SetPassword(String address, String passwordHash) implements Command {}

    /** Lets an account log in, or no longer; it keeps its password, and mail still comes to it. */
    record SetEnabled(String address, boolean enabled) implements Command {}

    /** Bounds the octets of an account's messages; 0 for no bound. What is there already stays. */
    record SetQuota(String address, long octets) implements Command {}

    /** Gives an account another address by which it gets mail and logs in, or takes it away; lower case. */
    record SetAlias(String address, String alias, boolean isPresent) implements Command {}

    /** Gives an alias of one account to another, so that no mail finds it without an owner; lower case. */
    record MoveAlias(String alias, String from, String to) implements Command {}

    /** Gives an account another own address, which is free or its alias; the former one becomes an alias. Lower case. */
    record RenameAccount(AccountId account, String address) implements OfAccount {}

    /** Deletes an account with all that it has. Its rows go in steps, as a job. */
    record DeleteAccount(String address) implements Command {}

    /** Creates a mailbox and the levels above it; {@code role} is its special use in lower case, empty for none. */
    record CreateMailbox(AccountId account, String name, String role) implements OfAccount {
        /** A mailbox without a special use. */
        public CreateMailbox(AccountId account, String name) {
            this(account, name, "");
        }
    }

    /** Deletes a mailbox. Its name is free at once; its messages go in steps, as a job. */
    record DeleteMailbox(AccountId account, String name) implements OfAccount {}

    /** Renames a mailbox; those below it follow. */
    record RenameMailbox(AccountId account, String from, String to) implements OfAccount {}

    /** Subscribes or unsubscribes a name. */
    record Subscribe(AccountId account, String name, boolean subscribed) implements OfAccount {}

    /** Delivers one message to recipients. */
    record Deliver(NewMessage message, List<Target> recipients) implements Command {
        /** Copies the list. */
        public Deliver {
            recipients = List.copyOf(recipients);
        }

        /**
         * One recipient.
         *
         * @param ownAddress the account's own address, if the mail is for that: the account must still have it. Else empty
         * @param mailbox where it goes; the inbox when that is empty, or gone meanwhile
         * @param header lines that precede the message in this copy
         * @param fingerprint 32 bytes, or empty when it is never taken for a repeat
         */
        public record Target(
                AccountId account, String ownAddress, Optional<MailboxId> mailbox, byte[] header, byte[] fingerprint) {}
    }

    /** Stores messages, each in all the mailboxes, in the place of another message if one is named; all or nothing. */
    record Append(AccountId account, List<MailboxId> mailboxes, List<Arrival> messages, Optional<Replaced> replaced)
            implements OfAccount {
        /** Copies the lists. */
        public Append {
            mailboxes = List.copyOf(mailboxes);
            messages = List.copyOf(messages);
        }

        /** Messages that take the place of none. */
        public Append(AccountId account, List<MailboxId> mailboxes, List<Arrival> messages) {
            this(account, mailboxes, messages, Optional.empty());
        }

        /** The message that leaves its mailbox. */
        public record Replaced(MailboxId mailbox, Uid uid) {}

        /**
         * One message.
         *
         * @param header lines that precede the message, as an imported one had them; else empty
         * @param fingerprint 32 bytes by which a repeated import is refused, or empty
         */
        @SuppressWarnings("ArrayRecordComponent") // handed over, never compared
        public record Arrival(
                NewMessage message, List<String> flags, Instant received, byte[] header, byte[] fingerprint) {
            /** Copies the list. */
            public Arrival {
                flags = List.copyOf(flags);
            }

            /** A message that a client appends. */
            public Arrival(NewMessage message, List<String> flags, Instant received) {
                this(message, flags, received, new byte[0], new byte[0]);
            }
        }
    }

    /** Changes messages of a mailbox; UIDs that it does not hold are passed over, except by {@link Change.CopyTo}. Many are changed in steps, as a job. */
    record ChangeMessages(AccountId account, MailboxId mailbox, UidSet uids, Change change) implements OfAccount {}

    /** The change to apply to the messages. */
    sealed interface Change {
        /**
         * Changes flags.
         *
         * @param unchangedSince position after which a message must not have changed, or it stays as it is; empty for any
         */
        record SetFlags(FlagMode mode, List<String> flags, Optional<Position> unchangedSince) implements Change {
            /** Copies the list. */
            public SetFlags {
                flags = List.copyOf(flags);
            }
        }

        /** Copies the messages to another mailbox, all or none; also those that have left theirs and are not purged yet. */
        record CopyTo(MailboxId target) implements Change {}

        /** Moves the messages to another mailbox. */
        record MoveTo(MailboxId target) implements Change {}

        /** Removes the messages that have {@code \Deleted} from the mailbox. */
        record Expunge() implements Change {}
    }

    /** Sets entries of a mailbox, or of the account without one (RFC 5464); all or none. */
    record SetMetadata(AccountId account, Optional<MailboxId> mailbox, List<Entry> entries) implements OfAccount {
        /** Copies the list. */
        public SetMetadata {
            entries = List.copyOf(entries);
        }

        /** One entry; without a value it is removed. */
        public record Entry(String name, Optional<byte[]> value) {}
    }

    /** Changes messages by their ids. A refusal for one message does not affect the others. Where they are too much for one operation, the result has outcomes for the first ones only. */
    record ChangeEmails(AccountId account, List<EmailChange> changes) implements OfAccount {
        /** Most messages that one command changes. */
        public static final int MOST_CHANGES = 500;

        /** Copies the list. */
        public ChangeEmails {
            changes = List.copyOf(changes);
        }
    }

    /** Sets properties of a mailbox, or creates one when none is named. */
    record ChangeMailbox(AccountId account, Optional<MailboxId> mailbox, MailboxFields fields) implements OfAccount {}

    /** Deletes a mailbox by its id, as {@link DeleteMailbox} does; one with messages only when {@code removesEmails}. */
    record DropMailbox(AccountId account, MailboxId mailbox, boolean removesEmails) implements OfAccount {}

    /** Creates, sets and removes small objects, each for itself. */
    record SetObjects(AccountId account, ObjectKind kind, List<ObjectChange> changes) implements OfAccount {
        /** Copies the list. */
        public SetObjects {
            changes = List.copyOf(changes);
        }

        /** Whether it takes a credential from the account: it removes an app password. */
        public boolean isRevocation() {
            return kind == ObjectKind.APP_PASSWORD
                    && changes.stream().anyMatch(change -> change.value().isEmpty());
        }
    }

    /** Keeps bytes that a client gave, until a message names them or {@link Purge} forgets them. */
    record Upload(AccountId account, Body content) implements OfAccount {}

    /** Does {@code command} if the account's objects of a type stand at {@code state}, else refuses it. */
    record IfInState(AccountId account, ChangeType type, Position state, Command command) implements OfAccount {}

    /** Does {@code command} if the account with that address has the {@code AccountState} {@code state}, else refuses it. */
    record IfAccountInState(String address, String state, Command command) implements Command {}

    /** Does the next step of a job, named by the operation that began it. */
    record Continue(AccountId account, OperationId job) implements OfAccount {}

    /** Sessions were told of all messages below a UID: they are not recent any more (RFC 3501 §2.3.2). Nothing else changes, no position either. */
    record Announced(AccountId account, MailboxId mailbox, long below) implements OfAccount {}

    /** Stores a setting; an empty value removes it. */
    record PutSetting(String key, byte[] value) implements Command {}

    /** Compare and swap: makes all changes if the settings whose keys begin with {@code prefix} have the {@code SettingsState} {@code state}, else none. */
    record SwapSettings(String prefix, String state, List<PutSetting> changes) implements Command {
        /** Copies the list. */
        public SwapSettings {
            changes = List.copyOf(changes);
        }
    }

    /** Forgets messages, and bytes that nothing names, that were removed {@code graceMillis} of command time ago. Does some, the oldest first. */
    record Purge(long graceMillis) implements Command {}

    /** Lets new ids of accounts, mailboxes and messages begin beyond all that another cluster can have given out; {@code highest} is the highest that is known of it. */
    record SkipIds(long highest) implements Command {}

    /** Gives a mailbox a new UIDVALIDITY if it still has the {@code former} one, because clients may know other mail by its UIDs. The UIDs stay. */
    record RaiseUidValidity(AccountId account, MailboxId mailbox, long former) implements OfAccount {}

    /** Switches on a format of the log. */
    record FormatVersion(int version) implements Command {}

    /** Moves the {@code Coordinator} singleton one step on. */
    record ChangeCoordinator(CoordinatorStep step) implements Command {}

    /** Blocks or unblocks a range of addresses; refused when a later change is stored. */
    record ChangeBlock(BlockChange change) implements Command {}

    /** Makes one start of a node the holder of a task, if the task's row still has the revision {@code seen}: 0 for no row. */
    record ClaimTask(String task, long seen, NodeId node, BootId boot) implements Command {}

    /** Says that a run of a task goes on, or how it ended; refused when another node has claimed the task since. */
    record ReportTask(String task, long token, Optional<StoredTask.Outcome> outcome) implements Command {}

    /**
     * Applies {@code command} only if {@code token} belongs to the task's present holder, so that only one node writes
     * for a task.
     */
    record AsHolder(String task, long token, Command command) implements Command {}

    /**
     * Removes the rows that tell clients of deletions. A client that asks for older changes must synchronise from
     * scratch.
     */
    record RemoveTombstones(AccountId account, List<Tombstone> tombstones) implements OfAccount {
        /** Copies the list. */
        public RemoveTombstones {
            tombstones = List.copyOf(tombstones);
        }
    }
}
