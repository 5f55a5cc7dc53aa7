package dev.agora.core.node.replica;

import dev.agora.core.disk.DiskGauge;
import dev.agora.core.disk.DiskSpace;
import dev.agora.core.disk.Reserve;
import dev.agora.core.model.NodeId;
import dev.agora.core.runtime.Causes;
import dev.agora.core.runtime.DurableFiles;
import dev.agora.core.runtime.Lane;
import dev.agora.core.runtime.Repeats;
import dev.agora.core.runtime.WallClock;
import dev.agora.core.store.rocks.Rewrite;
import dev.agora.core.store.rocks.RewriteStep;
import dev.agora.core.store.rocks.RocksStore;
import dev.agora.core.store.rocks.StoreException;
import dev.agora.core.store.write.OperationWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes deleted mail off this replica's disk: has the store and the search index written anew once in each {@code data.erase-interval}. The node id decides on which
 * day an interval begins, so the nodes take turns; a file keeps the last one. The messages alone are also written anew when much was deleted, and after a repair.
 * Runs on a lane of its own (ADR 69, ADR 105).
 */
public final class Erasure implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Erasure.class);
    private static final Duration LOOK = Duration.ofMinutes(1);

    /** Time for the snapshot that follows a step. */
    private static final Duration BETWEEN_STEPS = Duration.ofSeconds(10);

    private static final int LOOKS_OF_REST = 10;

    /** The old files stay until the next snapshot, so the disk must hold the new ones too, and the mail that comes in meanwhile. */
    private static final double ROOM_FACTOR = 1.25;

    /** Deleted messages are worth a rewrite from this share of the store on, and from so many bytes. */
    private static final double GARBAGE_SHARE = 0.2;

    private static final long LEAST_GARBAGE_BYTES = 16L << 20;

    /** With room for fewer steps than these, each one waits until a snapshot has freed the old files of the last. */
    private static final int SPARE_STEPS = 4;

    private final Path file;
    private final NodeId node;
    private final long intervalDays;
    private final Settings settings;
    private final RocksStore store;
    private final DiskGauge disk;
    private final Lane lane = new Lane("erasure");
    private final Repeats failures = new Repeats(Duration.ofDays(1));

    /** Looks until garbage may call for the next rewrite. What a long reader still sees outlives one. */
    private int restingLooks;

    /** The most room that was seen since the last snapshot. One may be postponed for hours, and mail needs room meanwhile, so steps take half at most. */
    private long mostRoom;

    /** Whether an entry was written after the last step. Ratis takes no snapshot without a new entry. */
    private boolean hasNewEntry;

    /**
     * What the operator has set.
     *
     * @param interval a part of a day counts as a day
     * @param minFreeBytes see {@link Reserve#of}
     */
    record Settings(Duration interval, OptionalLong minFreeBytes) {}

    /** Does nothing until it is started; keeps its file in {@code folder}. */
    Erasure(Path folder, NodeId node, Settings settings, RocksStore store, DiskGauge disk) {
        this.file = folder.resolve("ERASED");
        this.node = node;
        this.intervalDays =
                Math.ceilDiv(settings.interval.toMillis(), Duration.ofDays(1).toMillis());
        this.settings = settings;
        this.store = store;
        this.disk = disk;
    }

    /** Looks each minute from now on; {@code index} does for the search index what is done for the store. */
    void start(Runnable index, OperationWriter writer, WallClock clock) {
        var _ = lane.after(LOOK, () -> run(index, writer, clock));
    }

    private void run(Runnable index, OperationWriter writer, WallClock clock) {
        Duration rest = LOOK;
        try {
            look(index, writer, clock);
            if (store.wantsCheckpoint() && !hasNewEntry) {
                hasNewEntry = writer.writeNoOp();
                rest = BETWEEN_STEPS;
            }
        } finally {
            var _ = lane.after(rest, () -> run(index, writer, clock));
        }
    }

    /** Begins what is due, and takes one step. Blocks. */
    void look(Runnable index, OperationWriter writer, WallClock clock) {
        Rewrite rewrite = store.rewrite();
        attempt(() -> takeTurn(rewrite, index, writer, clock));
        attempt(() -> moveMessages(rewrite)); // Also when the turn has failed: it may make the room.
    }

    /** Erases when that was last done in another interval, also in a later one: the clock may have been wrong. */
    private void takeTurn(Rewrite rewrite, Runnable index, OperationWriter writer, WallClock clock) throws IOException {
        Optional<Instant> now = clock.confirmed();
        if (intervalDays == 0 || now.isEmpty()) {
            return;
        }
        long day = LocalDate.ofInstant(now.get(), ZoneOffset.UTC).toEpochDay();
        String turn = Long.toString(Math.floorDiv(day + node.value(), intervalDays));
        if (Files.exists(file)) {
            // A replica that was away lacks the deletions, and needs its room for a copy of the store.
            if (Files.readString(file, StandardCharsets.ISO_8859_1).equals(turn) || !writer.catchUp()) {
                return;
            }
            requireWritable(rewrite.tableBytes(), reserveBytes());
            if (!rewrite.beginAll()) {
                return;
            }
            hasNewEntry = false;
            index.run();
        }
        DurableFiles.replace(file, turn.getBytes(StandardCharsets.US_ASCII));
    }

    private void moveMessages(Rewrite rewrite) throws IOException {
        if (!rewrite.isUnderWay() && !(isWorthwhile(rewrite) && rewrite.beginMessages())) {
            return;
        }
        long room = (long) ((disk.read().freeBytes() - reserveBytes()) / ROOM_FACTOR);
        RewriteStep step = rewrite.plan(room);
        boolean awaitsSnapshot = store.wantsCheckpoint();
        mostRoom = awaitsSnapshot ? Math.max(mostRoom, room) : room;
        if (awaitsSnapshot && room < Math.max(SPARE_STEPS * step.bytes(), mostRoom / 2)) {
            return;
        }
        // A full disk has only its reserve to make room with.
        boolean makesRoom = rewrite.garbageBytes() > step.bytes() && !rewrite.isHeldByBackup();
        requireWritable(step.bytes(), makesRoom ? Reserve.LEAST_BYTES : reserveBytes());
        hasNewEntry = false;
        if (rewrite.take(step)) {
            restingLooks = LOOKS_OF_REST;
            log.info("the store was written anew without deleted mail, and has {} now", DiskSpace.words(store.bytes()));
        }
    }

    private boolean isWorthwhile(Rewrite rewrite) {
        restingLooks = Math.max(0, restingLooks - 1);
        long garbage = restingLooks > 0 ? 0 : rewrite.garbageBytes();
        return (garbage > LEAST_GARBAGE_BYTES && garbage > GARBAGE_SHARE * store.bytes()) || rewrite.hasRepairedFile();
    }

    private long reserveBytes() throws IOException {
        return Reserve.of(settings.minFreeBytes, disk.read().totalBytes()).minFreeBytes();
    }

    private void requireWritable(long bytes, long reserveBytes) throws IOException {
        long needed = (long) (bytes * ROOM_FACTOR) + reserveBytes;
        long free = disk.read().freeBytes();
        if (free < needed) {
            throw new IOException("writing the store anew needs " + DiskSpace.words(needed) + ", and "
                    + DiskSpace.words(free) + " are free: make room");
        }
        Optional<String> damage = store.damagedMessages().trouble();
        if (damage.isPresent()) {
            throw new IOException(damage.get());
        }
    }

    private void attempt(Task task) {
        try {
            task.run();
        } catch (IOException | StoreException failed) {
            if (failures.next() > 0) {
                log.warn("deleted mail stays on the disk for now, it is tried again: {}", Causes.words(failed));
            }
        }
    }

    /** A part of a look. */
    private interface Task {
        void run() throws IOException;
    }

    @Override
    public void close() {
        store.cancelRewrite();
        lane.close();
    }
}
