package dev.agora.core.node.replica;

import dev.agora.core.disk.DiskGauge;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes deleted mail off this replica's disk once in each {@code data.erase-interval}: has the store and the search index written anew without it. The node id decides on which day
 * an interval begins, so the nodes take turns. A file keeps the last one that was done, so restarts change nothing. Runs on a lane of its own (ADR 69).
 */
public final class Erasure implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Erasure.class);
    private static final Duration LOOK = Duration.ofMinutes(1);

    /** The old files stay until the next snapshot, so the disk must hold the store a second time, and the mail that comes in meanwhile. */
    private static final double ROOM_FACTOR = 1.25;

    private final Path file;
    private final NodeId node;
    private final long intervalDays;
    private final RocksStore store;
    private final DiskGauge disk;
    private final WallClock clock;
    private final Lane lane = new Lane("erasure");
    private final Repeats failures = new Repeats(Duration.ofDays(1));

    /** Does nothing until it is started; keeps its file in {@code folder}. A part of a day in {@code interval} counts as a day. */
    Erasure(Path folder, NodeId node, Duration interval, RocksStore store, DiskGauge disk, WallClock clock) {
        this.file = folder.resolve("ERASED");
        this.node = node;
        this.intervalDays = Math.ceilDiv(interval.toMillis(), Duration.ofDays(1).toMillis());
        this.store = store;
        this.disk = disk;
        this.clock = clock;
    }

    /** Looks each minute from now on; {@code index} does for the search index what is done for the store. */
    void start(Runnable index) {
        var _ = lane.every(LOOK, () -> look(index));
    }

    /** Erases when that was last done in another interval, also in a later one: the clock may have been wrong. Erases after a repair too. Blocks. */
    void look(Runnable index) {
        if (intervalDays == 0) {
            return;
        }
        long day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC).toEpochDay();
        String turn = Long.toString(Math.floorDiv(day + node.value(), intervalDays));
        try {
            boolean isFirst = !Files.exists(file);
            if (isFirst || (isDue(turn) && erase(index))) {
                DurableFiles.replace(file, turn.getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException | StoreException failed) {
            if (failures.next() > 0) {
                log.warn("deleted mail stays on the disk for now, it is tried again: {}", failed.getMessage());
            }
        }
    }

    private boolean isDue(String turn) throws IOException {
        return store.wantsRewrite()
                || !Files.readString(file, StandardCharsets.ISO_8859_1).equals(turn);
    }

    private boolean erase(Runnable index) throws IOException {
        long before = store.bytes();
        long needed = (long) (before * ROOM_FACTOR);
        long free = disk.read().freeBytes();
        if (free < needed) {
            throw new IOException("writing the store anew needs " + DiskSpace.words(needed) + ", and "
                    + DiskSpace.words(free) + " are free: make room, or set data.erase-interval to 0");
        }
        Optional<String> damage = store.damagedMessages().trouble();
        if (damage.isPresent()) {
            throw new IOException(damage.get());
        }
        if (!store.rewrite()) {
            return false;
        }
        index.run();
        log.info(
                "the store was written anew without deleted mail: {} before, {} now",
                DiskSpace.words(before),
                DiskSpace.words(store.bytes()));
        return true;
    }

    @Override
    public void close() {
        store.cancelRewrite();
        lane.close();
    }
}
