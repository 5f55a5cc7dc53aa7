package dev.agora.core.store.command;

import dev.agora.core.model.Position;

/**
 * The result of an operation, its account's position afterwards, and the index of the entry that first carried it.
 *
 * @param work how many ordinary messages could have been changed with the rows that it read and wrote; 0 for a few, and for a repeat. It is not stored, so versions may count differently
 */
public record Applied(OperationResult result, Position position, long entryIndex, int work) {
    /** Without its work. */
    public Applied(OperationResult result, Position position, long entryIndex) {
        this(result, position, entryIndex, 0);
    }
}
