package dev.agora.core.store.row;

import dev.agora.core.model.ChangeType;
import dev.agora.core.model.MailboxId;
import dev.agora.core.model.Position;
import dev.agora.core.model.Uid;

/** A row that tells clients that something is gone. */
public sealed interface Tombstone {
    /** The position at which it went. */
    Position at();

    /** The tombstone of a destroyed object. */
    record OfObject(ChangeType type, long object, Position at) implements Tombstone {}

    /** The tombstone of a message that left a mailbox. */
    record OfUid(MailboxId mailbox, Uid uid, Position at) implements Tombstone {}
}
