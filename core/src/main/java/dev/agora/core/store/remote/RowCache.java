package dev.agora.core.store.remote;

import com.github.benmanes.caffeine.cache.Cache;
import dev.agora.core.runtime.Caches;
import dev.agora.core.store.row.RowKey;
import dev.agora.core.store.row.Table;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Caches rows that never change: message bytes, summaries, and the message of each UID. Within an epoch nothing here
 * can be old. Safe for all threads.
 */
final class RowCache {
    private static final Set<Table> UNCHANGING = Set.of(Table.BLOBS, Table.SUMMARIES, Table.UIDS);
    private static final long MOST_OCTETS =
            Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 8);
    /** What an entry costs beside its value. */
    private static final int ENTRY_OCTETS = 200;

    private final Cache<RowKey, byte[]> rows = Caches.builder()
            .maximumWeight(MOST_OCTETS)
            .weigher((RowKey row, byte[] value) -> ENTRY_OCTETS + value.length)
            .build();

    /** The value, null when it is not known. */
    byte @Nullable [] get(Table table, byte[] key) {
        return UNCHANGING.contains(table) ? rows.getIfPresent(new RowKey(table, key)) : null;
    }

    /** Another epoch has begun: an account that it lacks may have a successor with the same id. */
    void clear() {
        rows.invalidateAll();
    }

    void put(Table table, byte[] key, byte[] value) {
        if (UNCHANGING.contains(table)) {
            rows.put(new RowKey(table, key), value);
        }
    }
}
