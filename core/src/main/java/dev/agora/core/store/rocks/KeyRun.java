package dev.agora.core.store.rocks;

import dev.agora.core.store.StateReader;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keys that are numbered closely one after another, as those of a mailbox's messages mostly are. One scan reads their rows faster than a search for each.
 * Stateless.
 */
final class KeyRun {
    /** Below so many keys an iterator costs more than it saves. */
    private static final int FEWEST = 16;

    /** Rows that a scan may pass for each one that is wanted. */
    private static final int SPREAD = 2;

    private KeyRun() {}

    /** Whether the keys are many, ascend, differ only in their last four bytes, and leave few numbers out. */
    static boolean isRun(List<byte[]> keys) {
        if (keys.size() < FEWEST || keys.getFirst().length < Integer.BYTES) {
            return false;
        }
        byte[] first = keys.getFirst();
        int shared = first.length - Integer.BYTES;
        long last = -1;
        for (byte[] key : keys) {
            if (key.length != first.length || !Arrays.equals(key, 0, shared, first, 0, shared) || number(key) <= last) {
                return false;
            }
            last = number(key);
        }
        return last - number(first) < (long) SPREAD * keys.size();
    }

    /** The values of a run of keys, in their order; null where one is absent. */
    static List<byte @Nullable []> read(StateReader state, Table table, List<byte[]> keys) {
        List<byte @Nullable []> values = new ArrayList<>(keys.size());
        byte[] end = Arrays.copyOf(keys.getLast(), keys.getLast().length + 1);
        state.scan(table, keys.getFirst(), end, (key, value) -> {
            while (Arrays.compareUnsigned(keys.get(values.size()), key) < 0) {
                values.add(null);
            }
            if (Arrays.equals(keys.get(values.size()), key)) {
                values.add(value);
            }
            return values.size() < keys.size();
        });
        while (values.size() < keys.size()) {
            values.add(null);
        }
        return values;
    }

    private static long number(byte[] key) {
        return Integer.toUnsignedLong(ByteBuffer.wrap(key).getInt(key.length - Integer.BYTES));
    }
}
