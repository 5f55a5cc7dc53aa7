package dev.agora.core.store.command;

import dev.agora.core.model.OperationId;
import java.time.Instant;

/**
 * One command of a client.
 *
 * @param id by which repeats are known
 * @param at when the node took it that the client spoke to, in whole milliseconds; the date of a delivery. Nothing expires or is ordered by it
 */
public record Operation(OperationId id, Instant at, Command command) {}
