package dev.agora.core.security;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.mail.Writes;
import dev.agora.core.mail.objects.AccountAccess;
import dev.agora.core.mail.objects.MailObjects;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.CommitOutcome;
import dev.agora.core.model.DomainSpelling;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.Listing;
import dev.agora.core.model.ObjectChange;
import dev.agora.core.model.ObjectKind;
import dev.agora.core.model.Reason;
import dev.agora.core.store.AccountState;
import dev.agora.core.store.MailReads;
import dev.agora.core.store.Store;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.write.OperationWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Makes, finds and lists accounts for administrators. May block. Safe for all threads.
 *
 * @param logins verifies their passwords, and hashes new ones
 */
public record ReplicatedAccounts(Store store, OperationWriter writer, PasswordLogins logins) {
    /** Bytes a password may have in UTF-8. */
    static final int MAX_PASSWORD_BYTES = 1024;

    /** Creates an account with an INBOX; {@code address} is {@code user@domain}. */
    public WriteResult<AccountId> add(String address, String password) {
        Function<String, WriteResult<AccountId>> create = hash ->
                answer(writer.write(Requester.guard(new Command.CreateAccount(LinearText.lower(address), hash))));
        return refusal(address, "").orElseGet(() -> withHash(password, create));
    }

    /** Refuses a new address that would get no mail, or whose mail goes to another account than {@code owner} in the other spelling of its domain. */
    Optional<WriteResult<AccountId>> refusal(String address, String owner) {
        Optional<String> problem = NewAddress.problem(address);
        if (problem.isPresent()) {
            return Optional.of(new WriteResult.Refused<>(Reason.INVALID, problem.get()));
        }
        Optional<String> spelling = DomainSpelling.other(LinearText.lower(address));
        if (spelling.isPresent() && !writer.catchUp()) {
            return Optional.of(NamedAccounts.unconfirmed());
        }
        return spelling.filter(other -> store.read(reads -> reads.account(other))
                        .filter(account -> !account.address().equals(owner))
                        .isPresent())
                .map(
                        other -> new WriteResult.Refused<>(
                                Reason.EXISTS,
                                "'" + address + "' is another spelling of '" + other
                                        + "', which an account has already; to move an alias that it has in both spellings, remove one of them first"));
    }

    /** The other spelling of an address, if an account has that. It gets the mail of both then. */
    public Optional<String> otherSpelling(String address) {
        return DomainSpelling.other(LinearText.lower(address))
                .filter(other -> store.read(reads -> reads.account(other)).isPresent());
    }

    /** Changes the account that has this address. */
    public AccountEditor edit(String address) {
        return new AccountEditor(this, writer, LinearText.lower(address), null);
    }

    /** Lets the user {@code with} use the account too, or ends that. */
    public WriteResult<AccountId> share(String address, String with, Sharing sharing) {
        return find(address)
                .then(owner -> new NamedAccounts(store, writer)
                        .findHere(with)
                        .then(user -> new Shares(store, writer).set(owner.value(), user.value(), sharing)));
    }

    /** The account with this address. An alias is refused, here and by {@link #edit} and {@link #share}: see {@link NamedAccounts}. */
    public WriteResult<StoredAccount> find(String address) {
        return new NamedAccounts(store, writer).find(address);
    }

    /** An account as an administrator who asks for changes, as far as this node knows it; empty when there is none. */
    public Optional<Requester> requester(AccountId id) {
        return store.read(reads ->
                reads.account(id).map(account -> new Requester(account.address(), AccountState.of(reads, account))));
    }

    /** Whether the account of a requester still has her state, as far as this node knows. */
    public boolean isUnchanged(Requester requester) {
        return store.read(reads -> reads.account(requester.address()).map(account -> AccountState.of(reads, account)))
                .equals(Optional.of(requester.state()));
    }

    /** The role of an account, as far as this node knows; none when there is no such account. */
    public AdminRole role(AccountId account) {
        return store.read(reads -> role(reads, account));
    }

    private static AdminRole role(MailReads reads, AccountId account) {
        return reads.object(account, ObjectKind.ADMIN_ROLE, ObjectChange.ONLY)
                .map(stored -> AdminRole.decode(stored.value()))
                .orElse(AdminRole.NONE);
    }

    /** A page of the accounts whose address or alias has a text, as far as this node knows. */
    public Listing<Account> list(Listing.Request request) {
        return store.read(reads -> reads.accountPage(request).map(account -> listed(reads, account)));
    }

    /** The accounts with these ids that exist, as far as this node knows. */
    public List<Account> byIds(List<AccountId> ids) {
        return store.read(reads -> ids.stream()
                .flatMap(id -> reads.account(id).stream())
                .map(account -> listed(reads, account))
                .toList());
    }

    private static Account listed(MailReads reads, StoredAccount account) {
        return new Account(
                account.id(),
                account.address(),
                account.aliases(),
                account.isDisabled(),
                account.storage().octets(),
                account.storage().quota(),
                role(reads, account.id()),
                MailObjects.sharedWith(reads, account.id()),
                AccountState.of(reads, account));
    }

    /** See {@link OperationWriter#catchUp}. */
    public boolean catchUp() {
        return writer.catchUp();
    }

    WriteResult<AccountId> withHash(String password, Function<String, WriteResult<AccountId>> write) {
        int bytes = password.getBytes(StandardCharsets.UTF_8).length;
        if (bytes < 1 || bytes > MAX_PASSWORD_BYTES) {
            return new WriteResult.Refused<>(
                    Reason.INVALID, "a password has 1 to " + MAX_PASSWORD_BYTES + " bytes, this one has " + bytes);
        }
        return logins.hash(password)
                .map(write)
                .orElseGet(() -> new WriteResult.Unavailable<>("too many passwords are being hashed: try again later"));
    }

    private static WriteResult<AccountId> answer(CommitOutcome<Applied> outcome) {
        return Writes.answer(outcome, result -> ((OperationResult.AccountChanged) result).account());
    }

    /** The access that another user has to an account. */
    public enum Sharing {
        /** No access. */
        NONE,
        /** Read its mail. */
        READ,
        /** Change it too. */
        WRITE
    }

    /**
     * One account.
     *
     * @param aliases more addresses by which it gets mail and logs in
     * @param isDisabled whether it may not log in
     * @param octets what its messages take
     * @param quota most octets; 0 for no bound
     * @param role what it may do in the administration
     * @param state differs after a change of its password or of the settings above
     */
    public record Account(
            AccountId id,
            String address,
            List<String> aliases,
            boolean isDisabled,
            long octets,
            long quota,
            AdminRole role,
            List<AccountAccess> shares,
            String state) {
        /** Copies the lists. */
        public Account {
            aliases = List.copyOf(aliases);
            shares = List.copyOf(shares);
        }
    }
}
