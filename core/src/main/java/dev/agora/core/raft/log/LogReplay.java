package dev.agora.core.raft.log;

import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Applies all that a closed group's snapshot and log hold beyond the state, without a Raft server. */
final class LogReplay {
    private LogReplay() {}

    /** Brings {@code applier} to the last entry that can be read in the directory of a group. False when it may hold more: behind damage, or in a snapshot of another history. */
    static boolean run(Path group, LogApplier applier) throws IOException {
        boolean isWhole = installSnapshot(group, applier);
        for (LogInspection.Segment segment : LogInspection.segments(group)) {
            if (segment.end().orElse(Long.MAX_VALUE) > applier.lastApplied().index()) {
                List<LogEntryProto> entries = new ArrayList<>();
                isWhole &= segment.start() <= applier.lastApplied().index() + 1;
                isWhole &= LogInspection.read(group, segment, entries::add);
                // Not while it is read, or a full disk would pass for damage of the log.
                entries.forEach(entry -> apply(entry, applier));
            }
        }
        return isWhole;
    }

    /** Installs the group's snapshot if it is newer than the state. False when it is of another history. */
    static boolean installSnapshot(Path group, LogApplier applier) throws IOException {
        Optional<Path> newer = CheckpointStorage.newest(group.resolve("sm"))
                .filter(snapshot -> CheckpointStorage.at(snapshot).getIndex()
                        > applier.lastApplied().index());
        return newer.isEmpty() || applier.install(newer.get());
    }

    private static void apply(LogEntryProto entry, LogApplier applier) {
        AppliedEntry at = new AppliedEntry(entry.getTerm(), entry.getIndex());
        if (at.index() != applier.lastApplied().index() + 1) {
            return;
        }
        if (entry.hasStateMachineLogEntry()) {
            byte[] _ = applier.apply(
                    at, entry.getStateMachineLogEntry().getLogData().toByteArray());
        } else {
            applier.skip(at);
        }
    }
}
