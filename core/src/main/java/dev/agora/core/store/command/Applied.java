package dev.agora.core.store.command;

import dev.agora.core.model.Position;

/** The result of an operation, its account's position afterwards, and the index of the entry that first carried it. */
public record Applied(OperationResult result, Position position, long entryIndex) {}
