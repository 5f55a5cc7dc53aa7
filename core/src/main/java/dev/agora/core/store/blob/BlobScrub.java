package dev.agora.core.store.blob;

import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.LaneTimer;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.LargeBlob;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks each large blob of this replica an hour after the start and then weekly, to find damage while other nodes
 * still have a good copy. Runs on its own lane.
 */
final class BlobScrub implements AutoCloseable {
    private static final Duration FIRST = Duration.ofHours(1);
    private static final Duration EACH = Duration.ofDays(7);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(10);
    private static final int PAGE = 100;

    private final Lane lane = new Lane("blob-scrub");
    private final Store store;
    private final Consumer<LargeBlob> look;

    BlobScrub(Store store, Consumer<LargeBlob> look) {
        this.store = store;
        this.look = look;
    }

    void start() {
        var _ = lane.after(FIRST, this::run);
    }

    /** Begins a round, whose end plans the next one; returns at once. */
    void run() {
        goOn(new byte[0]);
    }

    private void goOn(byte[] after) {
        lane.execute(() -> {
            LaneTimer retry = lane.after(AFTER_FAILURE, () -> goOn(after));
            List<LargeBlob> page = store.read(reads -> reads.largeBlobsAfter(after, PAGE));
            page.forEach(look);
            retry.cancel();
            if (!page.isEmpty()) {
                goOn(page.getLast().blob().toByteArray());
            } else {
                var _ = lane.after(EACH, this::run);
            }
        });
    }

    @Override
    public void close() {
        lane.close();
    }
}
