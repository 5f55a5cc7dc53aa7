package dev.agora.core.store.rocks;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.runtime.Caches;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.RowKey;
import dev.agora.core.store.row.Table;
import java.util.EnumSet;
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
    private static final int ROW_OCTETS = 200;

    /** Mailboxes with many keywords would push all other rows out. */
    private static final int LONGEST_ROW = 8 * 1024;

    /** Empty = there is no such row. */
    private final Cache<RowKey, Optional<byte[]>> rows;

    RecentRows(long mostOctets) {
        rows = Caches.builder()
                .maximumWeight(mostOctets)
                .weigher(RecentRows::octets)
                .build();
    }

    /** Reads through this cache. {@code stored} must show all that was written so far. */
    StateReader over(StateReader stored) {
        return new StateReader() {
            @Override
            public byte @Nullable [] get(Table table, byte[] key) {
                if (!TABLES.contains(table)) {
                    return stored.get(table, key);
                }
                RowKey row = new RowKey(table, key);
                Optional<byte[]> value = rows.getIfPresent(row);
                if (value == null) {
                    value = stored.find(table, key);
                    keep(row, value);
                }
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
            writes.writes(table).forEach((key, value) -> keep(new RowKey(table, key), value));
        }
    }

    /** To be called before any other write. */
    void clear() {
        rows.invalidateAll();
    }

    private void keep(RowKey row, Optional<byte[]> value) {
        if (octets(row, value) <= LONGEST_ROW) {
            rows.put(row, value);
        } else {
            rows.invalidate(row);
        }
    }

    private static int octets(RowKey row, Optional<byte[]> value) {
        return ROW_OCTETS + row.key().remaining() + (value.isPresent() ? value.get().length : 0);
    }
}
