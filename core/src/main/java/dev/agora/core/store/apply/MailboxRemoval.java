package dev.agora.core.store.apply;

import dev.agora.core.model.MailboxId;
import dev.agora.core.model.OperationId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;
import dev.agora.core.store.MessageReads;
import dev.agora.core.store.command.LogFormats;
import dev.agora.core.store.command.OperationResult;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredEmail;
import dev.agora.core.store.row.Table;
import dev.agora.core.store.row.UidBlock;
import java.util.List;
import java.util.PrimitiveIterator;

/** Removes a mailbox that has lost its name, some rows in each step: its messages, then what else it had. Confined to the applying thread. */
final class MailboxRemoval {
    private static final int MOST_ROWS = 1000;

    private MailboxRemoval() {}

    /** Does the next step of the job {@code id}; the result is Running while there may be more. */
    static OperationResult step(AccountEdit edit, MailboxId mailbox, OperationId id) {
        WriteSet writes = edit.writes();
        MessageReads reads = edit.messages();
        PrimitiveIterator.OfLong present = reads.uids(mailbox, UidBlock.Bit.PRESENT, 1)
                .first(MessageChanges.MOST_CHANGED)
                .iterator();
        if (present.hasNext()) {
            while (present.hasNext() && !edit.isFull()) {
                StoredEmail email =
                        reads.email(mailbox, new Uid(present.nextLong())).orElseThrow();
                edit.emails().remove(email, mailbox);
            }
            return new OperationResult.Running();
        }
        byte[] prefix = Keys.mailbox(edit.id(), mailbox);
        if (deleteSomeVanished(writes, prefix, Keys.operation(id))
                || !deleteSome(writes, Table.UID_MAPS, prefix, prefix).isEmpty()
                || !deleteSome(writes, Table.METADATA, prefix, prefix).isEmpty()) {
            return new OperationResult.Running();
        }
        // A purge may have put its mark among the rows that were passed.
        writes.delete(Table.VANISHED, Keys.vanished(edit.id(), mailbox, Position.NONE, 0));
        writes.delete(Table.MAILBOXES, prefix);
        return new OperationResult.Done();
    }

    /** Each message has left a row. A step goes on where the last one ended, as in {@link AccountRemoval} and for the same reason. */
    private static boolean deleteSomeVanished(WriteSet writes, byte[] prefix, byte[] job) {
        byte[] reached = writes.get(Table.JOB_PROGRESS, job);
        List<byte[]> keys = deleteSome(writes, Table.VANISHED, prefix, reached == null ? prefix : reached);
        if (!keys.isEmpty() && writes.hasFormat(LogFormats.NOTED_PROGRESS)) {
            writes.put(Table.JOB_PROGRESS, job, keys.getLast());
        }
        return !keys.isEmpty();
    }

    /** Returns the keys of the deleted rows. */
    private static List<byte[]> deleteSome(WriteSet writes, Table table, byte[] prefix, byte[] from) {
        List<byte[]> keys = writes.list(table, from, Keys.after(prefix), MOST_ROWS, (key, _) -> key);
        keys.forEach(key -> writes.delete(table, key));
        return keys;
    }
}
