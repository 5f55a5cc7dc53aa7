package dev.agora.core.raft.log;

import dev.agora.core.model.CommitOutcome;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The cluster's log as one node sees it. Safe for all threads; never blocks the caller. */
public interface ReplicatedLog {
    /** Largest entry in bytes. */
    int MAX_ENTRY_BYTES = 8 * 1024 * 1024;

    /**
     * Appends an entry when this node leads. Committed carries what {@link LogApplier#apply} returned on this node; NotLeader names the leader
     * where known; Unknown when this node lost its office meanwhile, no majority confirmed within ten commit timeouts, or it was late in applying.
     */
    CompletionStage<CommitOutcome<byte[]>> submit(byte[] entry);

    /** Says whether another entry will be submitted as soon as the last one is applied. Followers then learn of the commit with it, and need no message for that. */
    default void expectMore(boolean isExpected) {}

    /** Says that another entry is likely within that time from now. Followers learn of commits with it, or else when the time is over; with zero they learn of them at once. */
    default void expectMoreWithin(Duration time) {}

    /**
     * A linearizable barrier (Raft read index): the index that this node must have applied to serve a read begun now. Committed only when a
     * majority confirmed, during the call, that no later leader had been elected; on a leader too.
     */
    CompletionStage<CommitOutcome<Long>> readIndex();

    /** The present state, without I/O. */
    LogStatus status();

    /**
     * Why this node has been out of reach of a leader with a majority for longer than an election takes, in words for the operator; empty
     * when it has not. Meanwhile it is no use to wait for a commit or a read index. Without I/O.
     */
    default Optional<String> isolation() {
        return Optional.empty();
    }

    /** Says that a writer has given up a write, for lack of a leader or of its answer. */
    default void writeFailed() {}
}
