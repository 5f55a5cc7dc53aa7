package dev.agora.core.raft.log;

import dev.agora.core.runtime.Causes;

/**
 * Why a replica's log has failed.
 *
 * @param words cause and remedy, for the operator
 * @param isReplaced whether somebody else has removed or replaced its file. Then only a restart opens the replica again (ADR 136)
 */
public record LogTrouble(String words, boolean isReplaced) {
    static LogTrouble of(Throwable failure) {
        Throwable root = Causes.root(failure);
        String cause = Causes.words(root);
        return root instanceof OpenSegment.ReplacedException
                ? new LogTrouble(
                        "the log's file " + cause
                                + ", so the replica is closed. Stop what changes data.path, then restart"
                                + " the node. If no other node has its mail, save that first by 'agora export'",
                        true)
                : new LogTrouble(
                        "the log cannot be written or read (" + cause
                                + "), so the replica is closed until it opens again; look at the device under data.path",
                        false);
    }
}
