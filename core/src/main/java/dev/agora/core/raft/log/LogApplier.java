package dev.agora.core.raft.log;

import dev.agora.core.raft.recovery.History;
import dev.agora.core.raft.recovery.Standing;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** The state that the log builds; called by one thread at a time. */
public interface LogApplier {
    /** A file of a checkpoint that is longer than this has the same content in each later checkpoint of this state that has a file of its name and length. A copy resumes only with files that keep their modification time, as links do. */
    long MOST_CHANGING_BYTES = 64 * 1024;
    /** The last entry whose effects are stored; read once at start and after an install. */
    AppliedEntry lastApplied();

    /** Which entries are stored, to tell whether another replica holds the same ones. */
    History history();

    /** What the state holds, for an operator who has to choose between replicas. */
    Standing.Contents contents();

    /** Why what is stored here cannot be read any more, so that it has to come from another node; empty while it can. Asked by any thread. */
    default Optional<String> damage() {
        return Optional.empty();
    }

    /** Whether a check of all that is stored has yet to end, so that {@link #damage} may not know of some. Asked by any thread. */
    default boolean isCheckDue() {
        return false;
    }

    /** Why it stores nothing more until the node starts again, though the disk may work by now; empty while it does. Asked by any thread. */
    default Optional<String> writeFailure() {
        return Optional.empty();
    }

    /** Whether somebody has removed or replaced its files, so that closing it may drop the last copy of some entries. Looks at the disk. */
    default boolean isDisplaced() {
        return false;
    }

    /** Says that the entries from now on belong to {@code epoch}: the log goes on from this state alone. */
    void beginEpoch(long epoch, Instant now);

    /** The epoch that this state was given last; 0 for the first one. */
    long epoch();

    /** Applies an entry and stores {@code at} with its effects atomically; returns the result for its submitter. Deterministic. */
    byte[] apply(AppliedEntry at, byte[] entry);

    /** The log format in force; a member that applies less can neither join nor count as able. */
    default int logFormat() {
        return 1;
    }

    /**
     * Whether {@link #apply} may wait for space on a full disk. False ends a wait under way: the apply fails and is repeated when the replica
     * opens again. Called by any thread.
     */
    default void mayWaitForSpace(boolean may) {}

    /** Notes an entry without content (a configuration, a new term), so that {@link #lastApplied()} moves. */
    void skip(AppliedEntry at);

    /** Whether the last {@link #checkpoint} and the log hold deleted data that the state has let go of. Asked by any thread. */
    default boolean wantsCheckpoint() {
        return false;
    }

    /** Does most of the work of the next {@link #checkpoint} while entries are applied. Called by any thread. */
    default void prepareCheckpoint() throws IOException {}

    /** Writes a consistent copy of the state into {@code directory}, which does not exist yet; returns what it contains. */
    AppliedEntry checkpoint(Path directory) throws IOException;

    /** Why what {@link #checkpoint} wrote is of no use any more; empty when it is sound. Slow; called by any thread. */
    default Optional<String> damageOf(Path checkpoint) throws IOException {
        return Optional.empty();
    }

    /** Replaces the state by a copy that {@link #checkpoint} made, on this or another node. Changes nothing and returns false when the copy lacks entries that are applied here. */
    boolean install(Path directory) throws IOException;

    /** An entry's place in the log. */
    record AppliedEntry(long term, long index) {}
}
