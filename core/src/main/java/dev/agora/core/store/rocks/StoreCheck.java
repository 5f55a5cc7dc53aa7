package dev.agora.core.store.rocks;

import dev.agora.core.runtime.Lane;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the whole store soon after each start, after it was copied from another node, and then each week. Disks lose bits where nobody looks: found early, they
 * are taken from the other nodes, and found late, those may have lost some too.
 */
public final class StoreCheck implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(StoreCheck.class);
    private static final Duration FIRST = Duration.ofSeconds(10);
    private static final Duration EACH = Duration.ofDays(7);
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(1);

    private final Lane lane = new Lane("store-check");

    private StoreCheck() {}

    /** Begins to check a store, on a thread of its own. */
    public static StoreCheck start(RocksStore store) {
        StoreCheck check = new StoreCheck();
        check.lane.after(FIRST, () -> attempt(store::lookAfter));
        check.lane.every(BETWEEN_LOOKS, () -> attempt(store::lookAfter));
        check.lane.every(EACH, () -> attempt(store::verify));
        return check;
    }

    /** Runs a check; the store itself keeps what damage it found. */
    static void attempt(Runnable task) {
        try {
            task.run();
        } catch (StoreException failed) {
            log.warn("a check of the store ended early: {}", failed.getMessage());
        }
    }

    @Override
    public void close() {
        lane.close();
    }
}
