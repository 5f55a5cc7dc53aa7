package dev.agora.core.store.row;

import dev.agora.core.model.Position;
import java.nio.ByteBuffer;

/**
 * A row of the change log: the last change of one object.
 *
 * @param object its id
 * @param at position of its last change
 * @param created position since which clients see it
 * @param first position at which they saw it for the first time: the same, or an earlier one of a message that has come back from {@code \Deleted}
 * @param isDestroyed whether they see it no more
 */
public record StoredChange(long object, Position at, Position created, Position first, boolean isDestroyed) {
    /** The change of an object that was never away. */
    public StoredChange(long object, Position at, Position created, boolean isDestroyed) {
        this(object, at, created, created, isDestroyed);
    }

    /** Decodes a row of the change log. */
    public static StoredChange of(byte[] key, byte[] value) {
        ByteBuffer row = ByteBuffer.wrap(value);
        Position created = new Position(row.getLong());
        boolean isDestroyed = row.get() != 0;
        Position first = row.hasRemaining() ? new Position(row.getLong()) : created;
        return new StoredChange(Keys.changedObject(key), Keys.changedAt(key), created, first, isDestroyed);
    }

    /** The value of its row. */
    public byte[] encode() {
        boolean wasAway = !first.equals(created);
        ByteBuffer row = ByteBuffer.allocate(Long.BYTES + 1 + (wasAway ? Long.BYTES : 0))
                .putLong(created.value())
                .put((byte) (isDestroyed ? 1 : 0));
        return (wasAway ? row.putLong(first.value()) : row).array();
    }
}
