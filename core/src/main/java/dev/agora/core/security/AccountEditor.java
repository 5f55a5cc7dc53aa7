package dev.agora.core.security;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.Writes;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Reason;
import dev.agora.core.store.AccountState;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.write.OperationWriter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Changes the settings of one account. May block. Safe for all threads. */
public final class AccountEditor {
    private final ReplicatedAccounts accounts;
    private final OperationWriter writer;
    private final String address;
    /** Null when any state will do. */
    private final @Nullable String expected;

    AccountEditor(ReplicatedAccounts accounts, OperationWriter writer, String address, @Nullable String expected) {
        this.accounts = accounts;
        this.writer = writer;
        this.address = address;
        this.expected = expected;
    }

    /**
     * An editor whose changes are refused with {@link Reason#OTHER_STATE} unless the account has this state. The log compares and changes in one step.
     *
     * @param state {@link ReplicatedAccounts.Account#state()} as the caller read it
     */
    public AccountEditor ifInState(String state) {
        return new AccountEditor(accounts, writer, address, state);
    }

    /** Sets the password. */
    public WriteResult<AccountId> setPassword(String password) {
        return accounts.withHash(password, hash -> change(_ -> new Command.SetPassword(address, hash)));
    }

    /** Lets the account log in, or no longer: its sessions end on all nodes. It keeps its password, and mail still comes to it. */
    public WriteResult<AccountId> setEnabled(boolean isEnabled) {
        return change(_ -> new Command.SetEnabled(address, isEnabled));
    }

    /** Bounds the octets of the account's messages; 0 for no bound. What is there already stays. */
    public WriteResult<AccountId> setQuota(long octets) {
        return change(_ -> new Command.SetQuota(address, octets));
    }

    /** Gives the account another address by which it gets mail and logs in, or takes it away. */
    public WriteResult<AccountId> setAlias(String alias, boolean isPresent) {
        Optional<WriteResult<AccountId>> refusal = isPresent ? accounts.refusal(alias, address) : Optional.empty();
        return refusal.orElseGet(() -> change(_ -> new Command.SetAlias(address, LinearText.lower(alias), isPresent)));
    }

    /** Gives the account an alias of the account {@code from}, in one step: between two, its mail would bounce. */
    public WriteResult<AccountId> takeAlias(String alias, String from) {
        return accounts.refusal(alias, address)
                .orElseGet(() -> accounts.find(from)
                        .then(former -> change(_ -> new Command.MoveAlias(
                                LinearText.lower(alias), former.value().address(), address))));
    }

    /** Gives the account another own address, which is free or its alias. The former one becomes an alias, and sessions go on. */
    public WriteResult<AccountId> rename(String to) {
        return accounts.refusal(to, address)
                .orElseGet(() -> change(id -> new Command.RenameAccount(id, LinearText.lower(to))));
    }

    /** Gives the account a role in the administration, or takes it away. */
    public WriteResult<AccountId> setRole(AdminRole role) {
        ObjectChange object = new ObjectChange(ObjectChange.ONLY, Optional.of(role.encode()));
        return change(id -> new Command.SetObjects(id, ObjectKind.ADMIN_ROLE, List.of(object)));
    }

    /** Deletes the account with its mail. Its sessions end on all nodes. */
    public WriteResult<AccountId> delete() {
        if (expected != null) {
            return change(_ -> new Command.DeleteAccount(address));
        }
        // By the time that the log applies the command, the address may be an alias of another account.
        return accounts.find(address)
                .map(account -> accounts.store().read(reads -> AccountState.of(reads, account)))
                .then(state -> ifInState(state.value()).delete());
    }

    private WriteResult<AccountId> change(Function<AccountId, Command> command) {
        WriteResult<AccountId> found = accounts.find(address).map(StoredAccount::id);
        if (expected != null
                && found instanceof WriteResult.Refused<AccountId> refused
                && refused.reason() == Reason.NOT_FOUND) {
            return new WriteResult.Refused<>(
                    Reason.OTHER_STATE, "somebody else has deleted the account " + address + " meanwhile");
        }
        return found.then(id -> Writes.answer(write(command.apply(id.value())), _ -> id.value()));
    }

    private CommitOutcome<Applied> write(Command command) {
        return writer.write(
                Requester.guard(expected == null ? command : new Command.IfAccountInState(address, expected, command)));
    }
}
