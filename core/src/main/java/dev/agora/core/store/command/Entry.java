package dev.agora.core.store.command;

import java.time.Instant;
import java.util.List;

/**
 * The content of one log entry: a time and its operations.
 *
 * @param time command time, by which things expire: stamped by the leader, in whole milliseconds
 * @param operations of many callers, in the order in which they are applied
 */
public record Entry(Instant time, List<Operation> operations) {
    /** Copies the list. */
    public Entry {
        operations = List.copyOf(operations);
    }
}
