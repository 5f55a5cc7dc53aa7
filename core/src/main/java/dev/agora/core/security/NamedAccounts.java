package dev.agora.core.security;

import dev.agora.core.mail.WriteResult;
import dev.agora.core.model.LinearText;
import dev.agora.core.model.Position;
import dev.agora.core.model.Reason;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.write.OperationWriter;
import java.util.Optional;

/**
 * Finds the account that an administrator names. An alias is refused: whoever disables or exports info@ may not know that this is a person's whole
 * account. May block. Safe for all threads.
 */
public record NamedAccounts(Store store, OperationWriter writer) {
    /** The account whose own address this is, in any case of letters, as the cluster has acknowledged it. */
    public WriteResult<StoredAccount> find(String named) {
        return writer.catchUp() ? findHere(named) : unconfirmed();
    }

    /** The refusal of a node that cannot tell whether it knows all accounts. */
    public static <T> WriteResult<T> unconfirmed() {
        return new WriteResult.Unavailable<>("this node cannot confirm with the others which accounts there are;"
                + " 'agora cluster status' says why");
    }

    /** The same as far as this node knows. */
    public WriteResult<StoredAccount> findHere(String named) {
        String address = LinearText.lower(named);
        Optional<StoredAccount> account = store.read(reads -> reads.account(address));
        if (account.isEmpty()) {
            return new WriteResult.Refused<>(
                    Reason.NOT_FOUND,
                    "there is no account '" + address
                            + "'; 'agora account list' shows all, 'agora account add' makes one");
        }
        String own = account.get().address();
        if (!own.equals(address)) {
            return new WriteResult.Refused<>(
                    Reason.INVALID,
                    address + " is an alias of " + own + ", so nothing was done: name the account itself,"
                            + " or take the alias away with 'agora account alias " + own + " " + address
                            + " --remove'");
        }
        return new WriteResult.Done<>(account.get(), Position.NONE);
    }
}
