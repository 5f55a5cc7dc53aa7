package dev.agora.core.store.row;

import java.nio.ByteBuffer;

/** Names a row in a cache: its table and its key, compared by their bytes. Nobody may change the bytes afterwards. */
public record RowKey(Table table, ByteBuffer key) {
    /** Keeps the array, without a copy. */
    public RowKey(Table table, byte[] key) {
        this(table, ByteBuffer.wrap(key));
    }
}
