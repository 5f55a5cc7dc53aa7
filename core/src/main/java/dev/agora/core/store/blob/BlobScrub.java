package dev.agora.core.store.blob;

import dev.agora.core.runtime.Lane;
import dev.agora.core.store.Store;
import dev.agora.core.store.row.LargeBlob;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks each large blob of this replica once in six days, to find damage while other nodes still have a good copy. It takes one slice of the digests every two
 * minutes, so the disk is never read at one stroke. The time of the start picks the first slice, so restarts do not begin the round anew; slices that fell due meanwhile wait for the next one. Runs on its own lane.
 */
final class BlobScrub implements AutoCloseable {
    /** The first twelve bits of a digest name its slice. */
    static final int SLICES = 1 << 12;

    static final Duration STEP = Duration.ofMinutes(2);
    private static final int PREFIXES_OF_SLICE = (1 << Character.SIZE) / SLICES;
    private static final int PAGE = 100;

    private final Lane lane = new Lane("blob-scrub");
    private final Store store;
    private final Consumer<LargeBlob> look;
    private long steps;

    BlobScrub(Store store, Instant start, Consumer<LargeBlob> look) {
        this.store = store;
        this.look = look;
        this.steps = start.getEpochSecond() / STEP.toSeconds();
    }

    void start() {
        var _ = lane.every(STEP, this::step);
    }

    /** Checks the next slice. One that fails waits for the next round, and holds up no other. */
    void step() {
        int slice = Math.floorMod(steps++, SLICES);
        List<LargeBlob> page = page(
                slice,
                ByteBuffer.allocate(Character.BYTES)
                        .putChar((char) (slice * PREFIXES_OF_SLICE))
                        .array());
        while (!page.isEmpty() && !Thread.currentThread().isInterrupted()) {
            page.forEach(look);
            page = page(slice, page.getLast().blob().toByteArray());
        }
    }

    private List<LargeBlob> page(int slice, byte[] after) {
        return store.read(reads -> reads.largeBlobsAfter(after, PAGE)).stream()
                .filter(blob -> ByteBuffer.wrap(blob.blob().toByteArray()).getChar() / PREFIXES_OF_SLICE == slice)
                .toList();
    }

    @Override
    public void close() {
        lane.close();
    }
}
