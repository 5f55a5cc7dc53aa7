package dev.agora.core.search;

import dev.agora.core.model.AccountId;
import dev.agora.core.runtime.Lane;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.StoredEmail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Reads long messages for the index on a lane of its own, so that a crafted one does not hold up the searches of other accounts. An account has one such
 * message under way at most, and its index stands still meanwhile. Confined to the lane of the index. See ADR 117.
 */
final class LongTexts implements AutoCloseable {
    private final Store store;
    private final Quarantine quarantine;
    private final Lane indexLane;
    private final Lane lane = new Lane("search-texts");
    private final Map<AccountId, CompletableFuture<Void>> underWay = new HashMap<>();

    LongTexts(Store store, Quarantine quarantine, Lane indexLane) {
        this.store = store;
        this.quarantine = quarantine;
        this.indexLane = indexLane;
    }

    /** Begins to read a message. The index must have all earlier changes of its account; at the end it has reached this one. */
    void begin(WordIndex index, UnparsedMail mail) {
        CompletableFuture<Void> done = CompletableFuture.supplyAsync(() -> read(index, mail), lane::execute)
                .whenCompleteAsync((_, _) -> underWay.remove(mail.account()), indexLane::execute)
                .thenAccept(text -> put(index, mail, text));
        underWay.put(mail.account(), done);
    }

    boolean isUnderWay(AccountId account) {
        return underWay.containsKey(account);
    }

    /** Completes on the lane of the index when the account's message is in, or has failed. */
    CompletableFuture<Void> end(AccountId account) {
        return underWay.getOrDefault(account, CompletableFuture.completedFuture(null));
    }

    /** The same for the messages of all accounts that are under way now. */
    CompletableFuture<Void> end() {
        return CompletableFuture.allOf(underWay.values().toArray(CompletableFuture<?>[]::new));
    }

    private MessageText read(WordIndex index, UnparsedMail mail) {
        try {
            return quarantine.read(index, mail);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Asks the store again: the words of a message that was deleted meanwhile would outlast an erasure. */
    private void put(WordIndex index, UnparsedMail mail, MessageText text) {
        StoredEmail email = mail.email();
        if (Portion.held(store, mail.account(), email.id()).isEmpty()) {
            return;
        }
        try {
            quarantine.put(index, mail, () -> text);
            index.reached(mail.account(), email.changes().last());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
