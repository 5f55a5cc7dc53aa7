package dev.agora.core.wire.imap.command;

import java.util.List;

/**
 * The return options of an extended LIST (RFC 9051 §6.3.9.2).
 *
 * @param subscribed {@code \Subscribed}
 * @param status items of a STATUS response for each, empty for none (RFC 5819)
 * @param metadata entries to tell of each, empty for none (RFC 9590)
 */
public record ListReturn(boolean subscribed, List<StatusItem> status, List<String> metadata) {
    /** Copies the lists. */
    public ListReturn {
        status = List.copyOf(status);
        metadata = List.copyOf(metadata);
    }
}
