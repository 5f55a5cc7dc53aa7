package dev.agora.core.store.rocks;

import dev.agora.core.model.OperationId;
import dev.agora.core.store.StateReader;
import dev.agora.core.store.apply.WriteSet;
import dev.agora.core.store.row.Keys;
import dev.agora.core.store.row.Table;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the rows as they are right after the entry that carries one operation, the marker. The applying thread takes the snapshot; one other thread reads it
 * and then closes the pin. The snapshot is guarded by this object.
 */
public final class Pin implements AutoCloseable {
    private final byte[] marker;
    private final CountDownLatch reached = new CountDownLatch(1);
    private RocksDatabase.@Nullable Held held;
    private boolean isClosed;

    Pin(OperationId marker) {
        this.marker = Keys.operation(marker);
    }

    /** Waits for the marker and returns its rows; empty when it was not applied in time. Scans fail once the store is closed or replaced. */
    public Optional<StateReader> await(Duration limit) throws InterruptedException {
        return reached.await(limit.toNanos(), TimeUnit.NANOSECONDS) ? rows() : Optional.empty();
    }

    /** Releases the snapshot, which nobody may read any more. Idempotent. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (held != null) {
            held.release();
            held = null;
        }
    }

    /** Takes the snapshot if the entry that was just written carries the marker. A repeat of an operation writes no row. */
    synchronized void written(WriteSet writes, RocksDatabase database) {
        if (!isClosed && held == null && writes.writes(Table.OPERATIONS).containsKey(marker)) {
            database.hold().ifPresent(taken -> {
                held = taken;
                reached.countDown();
            });
        }
    }

    private synchronized Optional<StateReader> rows() {
        return Optional.ofNullable(held);
    }
}
