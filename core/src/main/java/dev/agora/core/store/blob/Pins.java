package dev.agora.core.store.blob;

import dev.agora.core.model.BlobId;
import dev.agora.core.runtime.RandomSource;
import dev.agora.core.runtime.Ticker;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * When blobs were last pinned, in 2 MiB however many there are. Blobs share slots, so one may seem pinned later than it was, but never earlier. All count as pinned at the start.
 * Safe for all threads.
 */
final class Pins {
    private static final int SLOT_BITS = 18;

    private final Ticker ticker;
    private final long started;

    /** Differs with each start, so that no sender can choose which blobs share a slot (multiply-shift hashing). */
    private final long multiplier;

    private final AtomicLongArray nanosAfterStart = new AtomicLongArray(1 << SLOT_BITS);

    Pins(Ticker ticker) {
        this.ticker = ticker;
        this.started = ticker.nanos();
        this.multiplier = RandomSource.seeded(started).nextLong() | 1;
    }

    void add(BlobId blob) {
        nanosAfterStart.accumulateAndGet(slot(blob), ticker.nanos() - started, Math::max);
    }

    /** Whether the blob may have been pinned at or after this time of the ticker. */
    boolean hasSince(BlobId blob, long nanos) {
        return started + nanosAfterStart.get(slot(blob)) >= nanos;
    }

    private int slot(BlobId blob) {
        return (int) ((ByteBuffer.wrap(blob.toByteArray()).getLong() * multiplier) >>> (Long.SIZE - SLOT_BITS));
    }
}
