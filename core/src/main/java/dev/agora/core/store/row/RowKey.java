package dev.agora.core.store.row;

import java.nio.ByteBuffer;

/** Names a row in a cache: its table and its key, compared by their bytes. Nobody may change the bytes afterwards. */
public record RowKey(Table table, ByteBuffer key) implements Comparable<RowKey> {
    /** Keeps the array, without a copy. */
    public RowKey(Table table, byte[] key) {
        this(table, ByteBuffer.wrap(key));
    }

    /** A user can give many names one hash. A hash table needs an order to find one among them without looking at all. */
    @Override
    public int compareTo(RowKey other) {
        return table == other.table ? key.compareTo(other.key) : table.compareTo(other.table);
    }
}
