package dev.agora.core.store.apply;

import dev.agora.core.store.StateReader;
import dev.agora.core.store.command.Applied;
import dev.agora.core.store.row.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Counts the rows that one operation reads through it, for {@link Applied#work()}. The count decides nothing in the state. Confined to the applying thread. */
final class WorkMeter implements StateReader {
    /** So many octets take about as long as one more row. */
    private static final int ROW_OCTETS = 256;

    /** Read and written for an ordinary message. */
    private static final int ROWS_OF_A_MESSAGE = 16;

    private static final int FEW_MESSAGES = 20;

    private final StateReader state;
    private long rows;

    WorkMeter(StateReader state) {
        this.state = state;
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        byte[] value = state.get(table, key);
        count(value);
        return value;
    }

    @Override
    public List<byte @Nullable []> getAll(Table table, List<byte[]> keys) {
        List<byte @Nullable []> values = state.getAll(table, keys);
        values.forEach(this::count);
        return values;
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        state.scan(table, from, to, (key, value) -> {
            count(value);
            return visitor.row(key, value);
        });
    }

    private void count(byte @Nullable [] value) {
        rows += 1 + (value == null ? 0 : value.length / ROW_OCTETS);
    }

    /** The work of what was read, and of these writes. */
    int work(WriteSet written) {
        long messages = (rows + written.size()) / ROWS_OF_A_MESSAGE;
        return messages < FEW_MESSAGES ? 0 : Math.clamp(messages, 0, Integer.MAX_VALUE);
    }
}
