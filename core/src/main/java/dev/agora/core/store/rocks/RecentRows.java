package dev.agora.core.store.rocks;

import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Table;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches the rows that one entry after another reads: counters, accounts and mailboxes. Only the writer of a database reads them here, and each write passes
 * through, so none is ever old. Confined to the applying thread. See ADR 126.
 */
final class RecentRows {
    private static final Set<Table> TABLES =
            EnumSet.of(Table.META, Table.FLOORS, Table.ACCOUNTS, Table.MAILBOXES, Table.MAILBOX_NAMES, Table.UID_MAPS);

    /** What a row costs beside its key and value. */
    private static final int ROW_OCTETS = 160;

    /** Mailboxes with many keywords would push all other rows out. */
    private static final int LONGEST_ROW = 8 * 1024;

    private final long mostOctets;

    /** The least recently used first; empty = there is no such row. */
    private final LinkedHashMap<Row, Optional<byte[]>> rows = new LinkedHashMap<>();

    private long octets;

    /** A table's key; the buffer is never changed. */
    private record Row(Table table, ByteBuffer key) {
        long octets(Optional<byte[]> value) {
            return ROW_OCTETS + key.remaining() + (value.isPresent() ? value.get().length : 0L);
        }
    }

    RecentRows(long mostOctets) {
        this.mostOctets = mostOctets;
    }

    /** Reads through this cache. {@code stored} must show all that was written so far. */
    StateReader over(StateReader stored) {
        return new StateReader() {
            @Override
            public byte @Nullable [] get(Table table, byte[] key) {
                if (!TABLES.contains(table)) {
                    return stored.get(table, key);
                }
                Row row = new Row(table, ByteBuffer.wrap(key));
                Optional<byte[]> known = rows.get(row);
                Optional<byte[]> value = known == null ? stored.find(table, key) : known;
                keep(row, value);
                return value.orElse(null);
            }

            @Override
            public List<byte @Nullable []> getAll(Table table, List<byte[]> keys) {
                return stored.getAll(table, keys);
            }

            @Override
            public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
                stored.scan(table, from, to, visitor);
            }
        };
    }

    /** To be called once the database has taken these writes. */
    void written(WriteSet writes) {
        for (Table table : TABLES) {
            writes.writes(table).forEach((key, value) -> keep(new Row(table, ByteBuffer.wrap(key)), value));
        }
    }

    /** To be called before any other write. */
    void clear() {
        rows.clear();
        octets = 0;
    }

    private void keep(Row row, Optional<byte[]> value) {
        boolean isKept = row.octets(value) <= LONGEST_ROW;
        Optional<byte[]> former = isKept ? rows.putLast(row, value) : rows.remove(row);
        octets += (isKept ? row.octets(value) : 0) - (former == null ? 0 : row.octets(former));
        while (octets > mostOctets) {
            var oldest = rows.pollFirstEntry();
            octets -= oldest.getKey().octets(oldest.getValue());
        }
    }
}
