package dev.agora.core.raft.log;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.server.storage.RaftStorage;

/**
 * Syncs the directory of the log's segments. Ratis renames files there without that, so a power failure could leave two open segments, or bring back truncated
 * entries (ADR 92). Confined to the thread that writes the log; blocks.
 */
final class LogDirectory {
    private final RaftStorage storage;

    /** The segment that was open at the last sync. */
    private Optional<Path> open = Optional.empty();

    /** For a group that Ratis has just made or opened. */
    LogDirectory(RaftStorage storage) throws IOException {
        this.storage = storage;
        DurableFiles.sync(group());
        DurableFiles.syncParent(group());
    }

    /** To be called before entries count as flushed. Costs one look at a file while the segment stays the same. */
    void syncIfSegmentIsNew() throws IOException {
        if (open.isEmpty() || !DurableFiles.exists(open.get())) {
            DurableFiles.sync(storage.getStorageDir().getCurrentDir().toPath());
            open = LogInspection.segments(group()).stream()
                    .filter(segment -> segment.end().isEmpty())
                    .map(LogInspection.Segment::file)
                    .findAny();
        }
    }

    private Path group() {
        return storage.getStorageDir().getRoot().toPath();
    }
}
