package dev.agora.core.store.apply;

import dev.agora.core.model.Position;
import java.time.Instant;

/**
 * The lowest position and the command time that the log gives an operation.
 *
 * @param lowest the lowest position that a change made by it may get
 * @param now command time in milliseconds
 */
record Place(long lowest, long now) {
    private static final int MILLIS_PER_SECOND = 1000;

    /** Of an operation in an entry; positions of an epoch begin at its floor, so that no epoch gives out those of another. */
    static Place of(long floor, long entryIndex, int ordinal, long now) {
        return new Place(floor + entryIndex * Position.OPERATIONS_PER_ENTRY + ordinal, now);
    }

    /** The position of a change made here to an account whose last one was {@code last}. */
    Position after(Position last) {
        return new Position(Math.max(last.value() + 1, lowest));
    }

    /** Seconds since 1970, nearly: a floor is a time, and entries count for milliseconds. For UIDVALIDITY (RFC 9051 §2.3.1.1). */
    long seconds() {
        return lowest / Position.OPERATIONS_PER_ENTRY / MILLIS_PER_SECOND;
    }

    /** Command time. */
    Instant time() {
        return Instant.ofEpochMilli(now);
    }
}
