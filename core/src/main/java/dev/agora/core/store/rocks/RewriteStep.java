package dev.agora.core.store.rocks;

import java.util.List;

/**
 * How many of the oldest files of messages one step of a {@link Rewrite} moves. Each step also writes the whole index of messages, so small steps cost more. Pure.
 *
 * @param files how many it moves
 * @param bytes what it writes if none of their messages was deleted
 */
public record RewriteStep(int files, long bytes) {
    private static final long USUAL_BYTES = 1L << 30;

    /** A step of a large store moves so many times the size of the index. */
    private static final int USUAL_INDEXES = 8;

    /**
     * Plans for half of the room, because RocksDB may need two compactions, and each takes the files that are oldest then. The smallest step moves one file, and as
     * many bytes as the index has.
     */
    static RewriteStep of(List<Long> fileBytes, long indexBytes, long roomBytes) {
        long wanted = Math.min(Math.max(USUAL_BYTES, USUAL_INDEXES * indexBytes), (roomBytes - indexBytes) / 2);
        int files = 0;
        long moved = 0;
        while (files < fileBytes.size() && (moved <= indexBytes || moved + fileBytes.get(files) <= wanted)) {
            moved += fileBytes.get(files++);
        }
        return new RewriteStep(files, indexBytes + moved);
    }
}
