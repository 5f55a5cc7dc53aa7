package dev.agora.core.store;

import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Table;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The rows of a replica in memory. */
public final class MemoryState implements StateReader {
    private final Map<Table, TreeMap<byte[], byte[]>> tables = new EnumMap<>(Table.class);

    private NavigableMap<byte[], byte[]> rows(Table table) {
        return tables.computeIfAbsent(table, _ -> new TreeMap<>(Arrays::compareUnsigned));
    }

    /** Stores what a command wrote. */
    public void write(WriteSet writes) {
        for (Table table : Table.values()) {
            writes.writes(table)
                    .forEach((key, value) -> value.ifPresentOrElse(
                            present -> rows(table).put(key, present),
                            () -> rows(table).remove(key)));
        }
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return rows(table).get(key);
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        for (Map.Entry<byte[], byte[]> row : rows(table).subMap(from, to).entrySet()) {
            if (!visitor.row(row.getKey(), row.getValue())) {
                return;
            }
        }
    }
}
