package dev.agora.core.store.remote;

import dev.agora.core.store.StateReader;
import dev.agora.core.store.row.Table;
import org.jspecify.annotations.Nullable;

/**
 * The empty state, which {@link RemoteStore} reads until it has found a replica. The front end's own store will not do: it may be that of a former replica,
 * with passwords and tokens that were revoked since. Stateless.
 */
final class NoRows implements StateReader {
    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return null;
    }

    @Override
    public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
        // There is no row to visit.
    }
}
