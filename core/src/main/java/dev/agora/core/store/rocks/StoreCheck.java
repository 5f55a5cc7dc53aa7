package dev.agora.core.store.rocks;

import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.Lane;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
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
    private static final Duration AFTER_FAILURE = Duration.ofHours(6);
    private static final Duration BETWEEN_REVIEWS = Duration.ofSeconds(5);
    private static final Duration BETWEEN_LOOKS = Duration.ofMinutes(1);

    private final Lane lane = new Lane("store-check");

    /** A check may hold the other lane for hours. */
    private final Lane reviews = new Lane("store-review");

    private final RocksStore store;

    /** The looks that were taken for nodes that want to leave. */
    private final Map<NodeId, CompletableFuture<Void>> lastLooks = new ConcurrentHashMap<>();

    private StoreCheck(RocksStore store) {
        this.store = store;
    }

    /** Begins to check a store, on threads of its own. */
    public static StoreCheck start(RocksStore store) {
        StoreCheck check = new StoreCheck(store);
        check.lane.after(FIRST, () -> attempt(store::lookAfter));
        check.lane.every(BETWEEN_LOOKS, () -> attempt(store::lookAfter));
        check.reviews.every(BETWEEN_REVIEWS, store::review);
        check.lane.after(EACH, check::verify);
        return check;
    }

    private void verify() {
        lane.retry(
                AFTER_FAILURE,
                () -> attempt(() -> {
                    store.verify();
                    var _ = lane.after(EACH, this::verify);
                }));
    }

    /** Why {@code holder} must not leave yet: it may have the last sound copy of the store, or of a message. Begins a look for it, and does not block. */
    public Optional<String> needOf(NodeId holder) {
        if (store.damage().isPresent()) {
            return Optional.of("has a damaged store, and node " + holder
                    + " may have the last sound one: wait until it is built again");
        }
        boolean mayNeed = store.isCheckDue() || store.damagedMessages().unreadable() > 0;
        return mayNeed && !lastLooks.computeIfAbsent(holder, this::lookFor).isDone()
                ? Optional.of("still looks for damaged messages, which only node " + holder + " may have sound")
                : Optional.empty();
    }

    private CompletableFuture<Void> lookFor(NodeId holder) {
        return CompletableFuture.runAsync(() -> attempt(store::lookAfter), lane::execute)
                .whenComplete((_, _) -> lane.after(BETWEEN_LOOKS, () -> lastLooks.remove(holder)));
    }

    /** Runs a check, and returns whether it came to its end. The store itself keeps what damage it found. */
    static boolean attempt(Runnable task) {
        try {
            task.run();
            return true;
        } catch (StoreException failed) {
            log.warn("a check of the store ended early: {}", Causes.words(failed));
            return false;
        }
    }

    @Override
    public void close() {
        store.cancelRewrite(); // A check may be in a compaction, which no interrupt ends.
        lane.close();
        reviews.close();
    }
}
