package dev.agora.core.raft.log;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Mends what a kill or a failed write has left of a log, before Ratis opens it. Called by {@link ReplicaCheck}; blocks. See ADR 89. */
final class LogRepair {
    /** What is being deleted from a group's directory has a name that begins so. Ratis gives such a name to the snapshot that it replaces. */
    static final String DISCARDED = "sm.tmp";

    private LogRepair() {}

    /** Mends a log that has all that it acknowledged. @throws IOException when the disk fails */
    static void run(Path group, LogInspection.Finding finding) throws IOException {
        for (Path segment : finding.stale()) {
            Files.deleteIfExists(segment);
        }
        Optional<LogInspection.Tail> tail =
                finding.tail().filter(last -> !finding.stale().contains(last.file()));
        if (tail.isPresent()) {
            cut(tail.get(), finding.damage().isPresent());
        }
        closeAllButLast(LogInspection.segments(group));
        RaftMeta.raiseTerm(group, finding.last().getTerm());
        deleteDiscarded(group);
    }

    /** A snapshot is as large as the store, and holds mail that was deleted since. */
    private static void deleteDiscarded(Path group) throws IOException {
        for (Path entry : DurableFiles.exists(group) ? DurableFiles.entries(group) : List.<Path>of()) {
            if (entry.getFileName().toString().startsWith(DISCARDED)) {
                DurableFiles.deleteTree(entry);
            }
        }
    }

    /** A power failure may undo the rename that closed a segment. Ratis refuses a log with two open ones. */
    private static void closeAllButLast(List<LogInspection.Segment> segments) throws IOException {
        for (int next = 1; next < segments.size(); next++) {
            LogInspection.Segment segment = segments.get(next - 1);
            if (segment.end().isEmpty()) {
                long end = segments.get(next).start() - 1;
                Files.move(segment.file(), segment.file().resolveSibling("log_" + segment.start() + "-" + end));
            }
        }
    }

    private static void cut(LogInspection.Tail tail, boolean isShort) throws IOException {
        if (tail.soundBytes() == 0) {
            Files.deleteIfExists(tail.file());
            return;
        }
        // Ratis takes all that it can read for flushed, and acknowledges it.
        DurableFiles.rewrite(tail.file(), tail.soundBytes());
        if (isShort) {
            // The name of a closed segment would promise more entries.
            Files.move(tail.file(), tail.file().resolveSibling("log_inprogress_" + tail.start()));
        }
        DurableFiles.syncParent(tail.file());
    }
}
