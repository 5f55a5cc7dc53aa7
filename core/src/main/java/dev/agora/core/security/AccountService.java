package dev.agora.core.security;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import dev.agora.core.model.Listing;
import dev.agora.core.store.row.StoredAccount;
import java.util.List;

/** Creates, lists and changes accounts, for administrators. May block. Safe for all threads. */
public interface AccountService {
    /** Creates an account with an INBOX; {@code address} is {@code user@domain}. */
    WriteResult<AccountId> add(String address, String password);

    /** The account with this address. An alias is refused, here and by {@link #edit} and {@link #share}: see {@link NamedAccounts}. */
    WriteResult<StoredAccount> find(String address);

    /** Changes the account that has this address. */
    AccountEditor edit(String address);

    /** Lets the user {@code with} use the account too, or ends that. */
    WriteResult<AccountId> share(String address, String with, Sharing sharing);

    /** The access that another user has to an account. */
    enum Sharing {
        /** No access. */
        NONE,
        /** Read its mail. */
        READ,
        /** Change it too. */
        WRITE
    }

    /** The role of an account, as far as this node knows; none when there is no such account. */
    AdminRole role(AccountId account);

    /** Waits until this node shows what the cluster had acknowledged; false when it cannot learn that, and what it shows may be old. */
    boolean catchUp();

    /** The account as if it had logged in, as far as this node knows; for an administrator who gives it a token. */
    Authenticator.LoginOutcome vouch(String address);

    /** A page of the accounts whose address or alias has a text, as far as this node knows. */
    Listing<Account> list(Listing.Request request);

    /** The accounts with these ids that exist, as far as this node knows. */
    List<Account> byIds(List<AccountId> ids);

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
    record Account(
            AccountId id,
            String address,
            List<String> aliases,
            boolean isDisabled,
            long octets,
            long quota,
            AdminRole role,
            String state) {
        /** Copies the list. */
        public Account {
            aliases = List.copyOf(aliases);
        }
    }
}
