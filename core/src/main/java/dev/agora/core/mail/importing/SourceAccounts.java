package dev.agora.core.mail.importing;

import dev.agora.core.model.AccountId;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredAccount;
import java.util.Iterator;

/** The accounts of a store that nobody changes, in ascending order of id. Each is read when its turn comes, for all together may not fit into the heap. Blocks. */
record SourceAccounts(Store store) implements Iterable<StoredAccount> {
    @Override
    public Iterator<StoredAccount> iterator() {
        return store.read(reads -> reads.ofEachAccount(StoredAccount::id)).stream()
                .map(this::get)
                .iterator();
    }

    StoredAccount get(AccountId id) {
        return store.read(reads -> reads.account(id)).orElseThrow();
    }
}
