package dev.agora.core.mail.importing;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.store.Store;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.row.StoredAccount;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the passwords, bans, rights and deletions of accounts that a cluster has lost. {@link DirectoryImport} repeats none of them, and none must be lost
 * without a word. Blocks.
 *
 * @param source a store with changes that the cluster once had, or that another site has made since its last import
 * @param isLeftOut whether each of them counts as left out; else it is only logged
 */
record LostAccess(MessageImport.Target cluster, Store source, ImportCounts counts, boolean isLeftOut) {
    private static final Logger log = LoggerFactory.getLogger(LostAccess.class);

    /** Names what differs between an account of the source and the same one in the cluster. */
    void compare(StoredAccount account, AccountId here) {
        compare(account, here, true);
    }

    private void compare(StoredAccount account, AccountId here, boolean withRights) {
        AccountDetails details = new AccountDetails(cluster, source, account, counts);
        try {
            cluster.store()
                    .read(reads -> reads.account(here))
                    .flatMap(present -> details.otherAccess(present, withRights))
                    .ifPresent(
                            other -> tell(
                                    other,
                                    "the cluster has it otherwise, and keeps that; unless it was changed here since, change it by 'agora account'"));
        } catch (StoreException failed) { // The mail is wanted all the same.
            log.warn("the rights of {} cannot be compared: {}", account.address(), failed.getMessage());
        }
    }

    /** Names what differs for an account that a merge has made, and so without role and shares; and the aliases that nobody has here. */
    void compareMerged(StoredAccount account, AccountId here) {
        compare(account, here, false);
        new AccountDetails(cluster, source, account, counts).tellOfLackingAliases();
    }

    /** Names the accounts that both had when they parted, and that only the cluster still has. */
    void findDeleted(Position parting) {
        Store here = cluster.store();
        for (AccountId id : here.read(reads -> reads.ofEachAccount(StoredAccount::id))) {
            if (source.read(reads -> reads.account(id)).isEmpty()) {
                here.read(reads -> reads.account(id))
                        .filter(account -> AddressOwners.isOlder(account, here, parting))
                        .ifPresent(account -> tell(
                                "the deletion of " + account.address(),
                                "the cluster keeps the account, and its user can log in; see 'agora account delete'"));
            }
        }
    }

    private void tell(String change, String reason) {
        if (isLeftOut) {
            counts.leftOut(change, reason);
        } else {
            log.warn("{}: {}", change, reason);
        }
    }
}
