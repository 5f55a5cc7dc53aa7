package dev.agora.core.security;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Freshness;
import dev.agora.core.store.write.OperationWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the accounts whose password may have been revoked without this node hearing of it. Such a doubt lasts until the node has caught up with the cluster. Safe for all threads. */
public final class CredentialDoubts {
    private final OperationWriter writer;
    /** Each account with a mark of its latest doubt. The empty key stands for all accounts. */
    private final Map<Optional<AccountId>, Object> marks = new ConcurrentHashMap<>();

    CredentialDoubts(OperationWriter writer) {
        this.writer = writer;
    }

    /** Doubts the credentials of one account. */
    public void add(AccountId account) {
        marks.put(Optional.of(account), new Object());
    }

    /** Doubts those of all accounts. */
    public void addAll() {
        marks.put(Optional.empty(), new Object());
    }

    boolean concern(AccountId account) {
        return marks.containsKey(Optional.of(account)) || marks.containsKey(Optional.<AccountId>empty());
    }

    /** Tries to catch up, which ends the doubts from before this call. Blocks. */
    public Freshness settle() {
        var before = new HashMap<>(marks);
        Freshness freshness = writer.freshness();
        if (freshness == Freshness.NEWEST) {
            before.forEach(marks::remove);
        }
        return freshness;
    }
}
