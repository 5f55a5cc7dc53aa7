package dev.agora.core.store;

import dev.agora.core.model.Position;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.StoredAccount;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The positions that entries may have given out which were lost when an epoch began. A client that names one knows changes that no longer exist, and must
 * synchronise anew (ADR 101). One row holds three numbers for each epoch: the epoch, the highest position before it, and the index of its opening. Pure.
 */
public final class LostPositions {
    private static final int EPOCH_BYTES = 3 * Long.BYTES;

    private LostPositions() {}

    /** The row once {@code epoch} has opened with entry {@code index}. */
    public static byte[] rowWith(StateReader state, long epoch, long index) {
        long highest = new MailReads(state)
                .ofEachAccount(StoredAccount::position).stream()
                        .mapToLong(Position::value)
                        .max()
                        .orElse(0);
        ByteBuffer before = row(state);
        ByteBuffer longer =
                ByteBuffer.allocate(before.remaining() + EPOCH_BYTES).put(before);
        return longer.putLong(epoch).putLong(highest).putLong(index).array();
    }

    /** Whether a position lies between the last one before an epoch and the first one after it. */
    public static boolean include(StateReader state, Position position) {
        for (ByteBuffer row = row(state); row.hasRemaining(); ) {
            long epoch = row.getLong();
            long highest = row.getLong();
            long index = row.getLong();
            if (position.value() > highest && position.value() < firstAfter(state, epoch, index)) {
                return true;
            }
        }
        return false;
    }

    /** An epoch gets its floor with its first operation, and may end without one. */
    private static long firstAfter(StateReader state, long epoch, long index) {
        List<Long> floors = state.list(
                Table.FLOORS, Keys.floor(epoch), Keys.floor(Long.MAX_VALUE), 1, (_, floor) -> Keys.number(floor));
        return floors.isEmpty() ? Long.MAX_VALUE : floors.getFirst() + index * Position.OPERATIONS_PER_ENTRY;
    }

    private static ByteBuffer row(StateReader state) {
        return ByteBuffer.wrap(state.find(Table.META, Keys.LOST_POSITIONS).orElse(new byte[0]));
    }
}
