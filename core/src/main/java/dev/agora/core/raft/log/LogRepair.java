package dev.agora.core.raft.log;

import dev.agora.core.runtime.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Mends what a kill or a failed write has left of a log, before Ratis opens it. Called by {@link ReplicaCheck}; blocks. See ADR 89. */
final class LogRepair {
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
        RaftMeta.raiseTerm(group, finding.last().getTerm());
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
