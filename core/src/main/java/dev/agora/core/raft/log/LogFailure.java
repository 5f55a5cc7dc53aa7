package dev.agora.core.raft.log;

/** A state machine that remembers a failure of its log, of which Ratis tells nobody else. Safe for all threads. */
public interface LogFailure {
    /** Whether the log has failed. This turns true before the log's thread takes its next task, and stays so. */
    boolean hasLogFailed();
}
