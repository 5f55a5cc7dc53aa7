package dev.agora.core.security;

import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.UncaughtFailures;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.row.BlockChange;
import dev.agora.core.store.write.OperationWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * Holds back blocks that reach this node late, from old log entries or from a frame that was fetched late. They may
 * have been lifted since, so they count only once this replica has caught up with the cluster. Safe for all threads;
 * never blocks.
 */
final class LateWords {
    /** A block that reaches the nodes without delay is younger than this. */
    private static final Duration LATE = Duration.ofSeconds(10);

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final OperationWriter writer;
    private final Lane lane;
    private final WallClock clock;
    private final Consumer<List<BlockChange>> caughtUp;
    private final Map<String, BlockChange> waiting = new ConcurrentHashMap<>();
    /** Requests to look that the present look has not seen. */
    private final AtomicInteger wanted = new AtomicInteger();

    /**
     * Keeps nothing yet.
     *
     * @param lane where pauses are waited for
     * @param caughtUp gets the held blocks once the store shows what the cluster had acknowledged; may block
     */
    LateWords(OperationWriter writer, Lane lane, WallClock clock, Consumer<List<BlockChange>> caughtUp) {
        this.writer = writer;
        this.lane = lane;
        this.clock = clock;
        this.caughtUp = caughtUp;
    }

    /** Whether a change is a block that was made some time ago. */
    boolean isLate(BlockChange change) {
        return change.isBlocked() && change.saidAt().isBefore(clock.instant().minus(LATE));
    }

    /** Holds a block back until the replica has caught up. The store may lack it. */
    void keep(BlockChange change) {
        waiting.merge(change.range(), change, (one, other) -> other.isAfter(one) ? other : one);
        look();
    }

    /** Waits for the replica to catch up, on a thread of its own, and tells then. */
    void look() {
        if (wanted.getAndIncrement() == 0) {
            begin();
        }
    }

    private void begin() {
        Thread.ofVirtual().name("blocks-late").start(this::catchUp);
    }

    private void catchUp() {
        int seen;
        do {
            seen = wanted.get();
            if (!tell()) {
                var _ = lane.after(RETRY, this::begin);
                return;
            }
        } while (!wanted.compareAndSet(seen, 0));
    }

    /** Returns whether the replica has caught up and the held blocks were passed on. */
    private boolean tell() {
        // Taken before the cluster is asked: what lifted one of them is then among what the replica catches up with.
        List<BlockChange> words = List.copyOf(waiting.values());
        try {
            if (!writer.catchUp()) {
                return false;
            }
            caughtUp.accept(words);
        } catch (RuntimeException failed) {
            UncaughtFailures.report("blocks-late", failed);
            return false;
        }
        words.forEach(word -> waiting.remove(word.range(), word));
        return true;
    }
}
