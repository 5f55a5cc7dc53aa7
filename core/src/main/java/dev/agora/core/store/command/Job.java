package dev.agora.core.store.command;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.UidSet;

/** A change that is done in steps, between everybody else's operations. */
public sealed interface Job {
    /** Whose it is. */
    AccountId account();

    /** Changes messages of a mailbox. */
    record Messages(Command.ChangeMessages command) implements Job {
        @Override
        public AccountId account() {
            return command.account();
        }
    }

    /** Removes the copies that a refused COPY has left in {@code mailbox}; then {@code refusal} is the result of the COPY (RFC 9051 §6.4.7). */
    record UndoCopy(AccountId account, MailboxId mailbox, UidSet copies, OperationResult.Refused refusal)
            implements Job {}

    /** Removes what is left of an account that nobody finds any more. */
    record DropAccount(AccountId account) implements Job {}

    /** Removes the messages of a mailbox that has lost its name, then the mailbox. */
    record DropMailbox(AccountId account, MailboxId mailbox) implements Job {}
}
