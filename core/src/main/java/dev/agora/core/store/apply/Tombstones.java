package dev.agora.core.store.apply;

import dev.agora.core.model.AccountId;
import dev.agora.core.model.Position;
import dev.agora.core.store.command.Command;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.Tombstone;

/**
 * Removes tombstones and records the position up to which they are gone. A client with an older state must synchronise
 * from scratch. Confined to the applying thread.
 */
final class Tombstones {
    private Tombstones() {}

    static OperationResult remove(WriteSet writes, Command.RemoveTombstones command) {
        AccountId account = command.account();
        if (writes.hasFormat(LogFormats.BOUNDED_WORK)
                && writes.reads().account(account).isEmpty()) {
            // A mark could land among the rows that the removal of the account has passed.
            return new OperationResult.Done();
        }
        for (Tombstone tombstone : command.tombstones()) {
            Position at = tombstone.at();
            switch (tombstone) {
                case Tombstone.OfObject(var type, long object, var _) ->
                    remove(
                            writes,
                            Table.CHANGES,
                            Keys.change(account, type, at, object),
                            Keys.change(account, type, Position.NONE, 0),
                            at);
                case Tombstone.OfUid(var mailbox, var uid, var _) ->
                    remove(
                            writes,
                            Table.VANISHED,
                            Keys.vanished(account, mailbox, at, uid.value()),
                            Keys.vanished(account, mailbox, Position.NONE, 0),
                            at);
            }
        }
        return new OperationResult.Done();
    }

    /** Leaves no mark where the row is gone: the account or the mailbox may be gone too, and nobody would remove the mark. */
    private static void remove(WriteSet writes, Table table, byte[] key, byte[] mark, Position at) {
        if (writes.get(table, key) == null) {
            return;
        }
        writes.delete(table, key);
        byte[] before = writes.get(table, mark);
        if (before == null || Keys.number(before) < at.value()) {
            writes.put(table, mark, Keys.number(at.value()));
        }
    }
}
