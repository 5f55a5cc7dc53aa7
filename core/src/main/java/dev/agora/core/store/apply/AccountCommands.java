package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Reason;
import dev.agora.core.store.AccountState;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.Job;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.command.OperationResult.AccountChanged;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.MailboxName;
import dev.agora.core.store.row.RowCodec;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Changes of accounts. */
final class AccountCommands {
    /** Names of the mailboxes with a special use (RFC 6154); the role is the name in lower case. */
    private static final List<String> SPECIAL = List.of("Drafts", "Sent", "Trash", "Junk", "Archive");

    private static final int MOST_ALIASES = 1000;

    private AccountCommands() {}

    /** An account not yet written, under the next id. */
    static StoredAccount prepare(WriteSet writes, Command.CreateAccount command) {
        if (writes.get(Table.ADDRESSES, Keys.text(command.address())) != null) {
            throw new Refusal(Reason.EXISTS, "account '" + command.address() + "' exists already");
        }
        long count = writes.number(Table.META, Keys.LAST_ACCOUNT) + 1;
        long skipped = SkippedIds.read(writes);
        AccountId id = new AccountId(skipped + count);
        writes.put(Table.META, Keys.LAST_ACCOUNT, Keys.number(count));
        writes.put(Table.ADDRESSES, Keys.text(command.address()), Keys.number(id.value()));
        return new StoredAccount(
                id,
                new StoredAccount.Addresses(command.address(), List.of(), command.address()),
                command.passwordHash(),
                StoredAccount.Positions.NONE,
                DeletedAccounts.firstCounters(writes, skipped),
                StoredAccount.Storage.EMPTY);
    }

    static OperationResult fill(AccountEdit edit) {
        create(edit, MailboxName.INBOX, "");
        for (String name : SPECIAL) {
            create(edit, name, name.toLowerCase(Locale.ROOT));
        }
        return new AccountChanged(edit.id());
    }

    private static void create(AccountEdit edit, String name, String role) {
        MailboxId id = MailboxCommands.create(edit, Optional.empty(), name, role);
        edit.mailboxes().put(edit.mailboxes().require(id).withSubscribed(true));
    }

    static OperationResult setAlias(WriteSet writes, Command.SetAlias command) {
        StoredAccount account = account(writes, command.address());
        List<String> aliases = new ArrayList<>(account.aliases());
        boolean isOwn = aliases.contains(command.alias());
        if (command.isPresent() && !isOwn) {
            claim(writes, account, command.alias());
            aliases.add(command.alias());
        }
        if (!command.isPresent()) {
            if (!isOwn) {
                throw new Refusal(
                        Reason.NOT_FOUND, "'" + command.alias() + "' is no alias of '" + account.address() + "'");
            }
            aliases.remove(command.alias());
            writes.delete(Table.ADDRESSES, Keys.text(command.alias()));
        }
        return put(writes, account.withAliases(aliases));
    }

    /** Reserves one more address for an account. */
    private static void claim(WriteSet writes, StoredAccount account, String address) {
        if (writes.get(Table.ADDRESSES, Keys.text(address)) != null) {
            throw new Refusal(Reason.EXISTS, "'" + address + "' is an address of an account already");
        }
        if (account.aliases().size() >= MOST_ALIASES) {
            throw new Refusal(Reason.OVER_QUOTA, "an account has at most " + MOST_ALIASES + " aliases");
        }
        writes.put(Table.ADDRESSES, Keys.text(address), Keys.number(account.id().value()));
    }

    static OperationResult rename(AccountEdit edit, Command.RenameAccount command) {
        StoredAccount account = edit.account();
        if (!account.hasAddress(command.address())) {
            claim(edit.writes(), account, command.address());
        }
        List<String> all = new ArrayList<>(account.aliases());
        all.add(account.address());
        edit.put(account.withAliases(all).withAddress(command.address()));
        ObjectCommands.touchFirstIdentity(edit);
        return new AccountChanged(edit.id());
    }

    /** A refusal of the second step undoes the first. */
    static OperationResult moveAlias(WriteSet writes, Command.MoveAlias command) {
        var _ = setAlias(writes, new Command.SetAlias(command.from(), command.alias(), false));
        return setAlias(writes, new Command.SetAlias(command.to(), command.alias(), true));
    }

    static OperationResult delete(WriteSet writes, Command.DeleteAccount command, OperationId id) {
        StoredAccount account = account(writes, command.address());
        writes.delete(Table.ADDRESSES, Keys.text(account.address()));
        account.aliases().forEach(alias -> writes.delete(Table.ADDRESSES, Keys.text(alias)));
        writes.delete(Table.ACCOUNTS, Keys.account(account.id()));
        new Overhead(writes, account.id()).forget();
        DeletedAccounts.note(writes, account.counters());
        Jobs.begin(writes, id, new Job.DropAccount(account.id()));
        return new AccountChanged(account.id());
    }

    static OperationResult setPassword(WriteSet writes, Command.SetPassword command) {
        return put(writes, account(writes, command.address()).withPasswordHash(command.passwordHash()));
    }

    static OperationResult setEnabled(WriteSet writes, Command.SetEnabled command) {
        return put(writes, account(writes, command.address()).withEnabled(command.enabled()));
    }

    static OperationResult setQuota(WriteSet writes, Command.SetQuota command) {
        StoredAccount account = account(writes, command.address());
        return put(
                writes,
                account.withStorage(new StoredAccount.Storage(account.storage().octets(), command.octets())));
    }

    static void requireState(WriteSet writes, Command.IfAccountInState condition) {
        MailReads reads = writes.reads();
        Optional<String> state = reads.account(condition.address()).map(account -> AccountState.of(reads, account));
        if (!state.equals(Optional.of(condition.state()))) {
            throw new Refusal(
                    Reason.OTHER_STATE,
                    "somebody else has " + (state.isPresent() ? "changed" : "deleted") + " the account "
                            + condition.address() + " meanwhile");
        }
    }

    private static StoredAccount account(WriteSet writes, String address) {
        return writes.reads()
                .account(address)
                .orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "there is no account '" + address + "'"));
    }

    private static OperationResult put(WriteSet writes, StoredAccount account) {
        writes.put(Table.ACCOUNTS, Keys.account(account.id()), RowCodec.encode(account));
        return new AccountChanged(account.id());
    }
}
