package dev.agora.core.raft.log;

import dev.agora.core.raft.log.LogApplier.AppliedEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** Applies all that a closed group's snapshot and log hold beyond the state, without a Raft server. */
final class LogReplay {
    private LogReplay() {}

    /** Brings {@code applier} to the last entry that can be read in the directory of a group. */
    static void run(Path group, LogApplier applier) throws IOException {
        Optional<Path> snapshot = CheckpointStorage.newest(group.resolve("sm"));
        if (snapshot.isPresent()
                && CheckpointStorage.at(snapshot.get()).getIndex()
                        > applier.lastApplied().index()) {
            applier.install(snapshot.get());
        }
        LogInspection.read(group, entry -> apply(entry, applier));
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
