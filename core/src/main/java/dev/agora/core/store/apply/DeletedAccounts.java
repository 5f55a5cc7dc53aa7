package dev.agora.core.store.apply;

import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount.Counters;
import dev.agora.core.store.row.Table;

/**
 * Keeps the highest id and the highest UIDVALIDITY that deleted accounts gave out, so that new accounts count on from there. An IMAP client knows an account
 * by its address alone, and would take the mail of a new account for the mail that it has kept. Source: RFC 9051 §2.3.1.1, RFC 8474 §4 and §5.1.
 */
final class DeletedAccounts {
    private DeletedAccounts() {}

    /** Notes the counters of an account that is deleted. */
    static void note(WriteSet writes, Counters last) {
        if (writes.hasFormat(LogFormats.BOUNDED_WORK)) {
            raise(writes, Keys.DELETED_ID, Math.max(last.mailbox(), last.email()));
            raise(writes, Keys.DELETED_VALIDITY, last.uidValidity());
        }
    }

    /** The counters of a new account, whose ids also lie above {@code skipped}. */
    static Counters firstCounters(WriteSet writes, long skipped) {
        long id = Math.max(skipped, writes.number(Table.META, Keys.DELETED_ID));
        return new Counters(id, id, writes.number(Table.META, Keys.DELETED_VALIDITY), 0);
    }

    private static void raise(WriteSet writes, byte[] key, long number) {
        writes.put(Table.META, key, Keys.number(Math.max(writes.number(Table.META, key), number)));
    }
}
