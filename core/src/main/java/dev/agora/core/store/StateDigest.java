package dev.agora.core.store;

import dev.agora.core.model.Sha256;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;

/** Digests of the replicated rows, by which replicas are compared. Nodes of different versions must compute the same ones. Stateless. */
public final class StateDigest {
    private StateDigest() {}

    /**
     * Returns the SHA-256 of each table in hexadecimal, by the table's name. Each row counts with the lengths of key and value, 4 bytes each, then key and
     * value. An empty table is left out, so that a later version may have more tables.
     *
     * @param eachRow runs before each row; it may throw to end the work
     */
    public static SortedMap<String, String> of(StateReader state, Runnable eachRow) {
        SortedMap<String, String> digests = new TreeMap<>();
        for (Table table : Table.values()) {
            MessageDigest digest = Sha256.begin();
            boolean[] hasRows = {false};
            state.scanPrefix(table, new byte[0], (key, value) -> {
                eachRow.run();
                if (!isLocal(table, key)) {
                    hasRows[0] = true;
                    add(digest, key, value);
                }
                return true;
            });
            if (hasRows[0]) {
                digests.put(table.columnFamily(), HexFormat.of().formatHex(digest.digest()));
            }
        }
        return digests;
    }

    /** Each node writes the format of its own store. All other rows come from the log, or from the copy that an epoch begins with. */
    private static boolean isLocal(Table table, byte[] key) {
        return table == Table.META && Arrays.equals(key, Keys.FORMAT);
    }

    private static void add(MessageDigest digest, byte[] key, byte[] value) {
        digest.update(ByteBuffer.allocate(2 * Integer.BYTES)
                .putInt(key.length)
                .putInt(value.length)
                .array());
        digest.update(key);
        digest.update(value);
    }
}
