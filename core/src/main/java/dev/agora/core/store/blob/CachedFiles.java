package dev.agora.core.store.blob;

import dev.agora.core.model.BlobId;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Bounds the files of large blobs on a front end, where they are copies of what the replicas keep. The one that was used least recently goes first. Safe for all
 * threads.
 */
final class CachedFiles {
    /** These stay whatever their size, because their readers may not have opened them yet. */
    static final int FEWEST = 4;

    private final BlobFiles files;
    private final long mostBytes;
    private final LinkedHashMap<BlobId, Long> sizes = new LinkedHashMap<>();
    private long bytes;

    CachedFiles(BlobFiles files, long mostBytes) {
        this.files = files;
        this.mostBytes = mostBytes;
    }

    /** Notes that a blob is here or about to come, and removes the files for which that leaves no room. */
    synchronized void use(BlobId blob, long octets) {
        bytes += sizes.putLast(blob, octets) == null ? octets : 0;
        while (bytes > mostBytes && sizes.size() > FEWEST) {
            Map.Entry<BlobId, Long> oldest = sizes.pollFirstEntry();
            bytes -= oldest.getValue();
            files.discard(oldest.getKey());
        }
    }
}
