package dev.agora.core.security;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.AccountId;
import java.util.List;
import java.util.Optional;

/** Accounts as an administrator sees them. May block. Safe for all threads. */
public interface AccountService {
    /** Creates an account with an INBOX; {@code address} is {@code user@domain}. */
    WriteResult<AccountId> add(String address, String password);

    /** Sets a password. */
    WriteResult<AccountId> setPassword(String address, String password);

    /** Lets an account log in, or no longer: its sessions end on all nodes. It keeps its password, and mail still comes to it. */
    WriteResult<AccountId> setEnabled(String address, boolean isEnabled);

    /** Bounds the octets of an account's messages; 0 for no bound. What is there already stays. */
    WriteResult<AccountId> setQuota(String address, long octets);

    /** Gives an account another address by which it gets mail and logs in, or takes it away. */
    WriteResult<AccountId> setAlias(String address, String alias, boolean isPresent);

    /** Lets the user {@code with} use the account too, or ends that. */
    WriteResult<AccountId> share(String address, String with, Sharing sharing);

    /** The access that another user has to an account. */
    enum Sharing {
        /** Nothing. */
        NONE,
        /** Read its mail. */
        READ,
        /** Change it too. */
        WRITE
    }

    /** Gives an account a role in the administration, or takes it away. */
    WriteResult<AccountId> setRole(String address, AdminRole role);

    /** The role of an account, as far as this node knows; none when there is no such account. */
    AdminRole role(AccountId account);

    /** Deletes an account with its mail. Its sessions end on all nodes. */
    WriteResult<AccountId> delete(String address);

    /** The account as if it had logged in, for an administrator who gives it a token. */
    Authenticator.LoginOutcome vouch(String address);

    /** All accounts in ascending order of address; empty when this node cannot confirm with the others that it knows all. */
    Optional<List<Account>> list();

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
