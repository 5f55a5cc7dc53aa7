package dev.agora.core.mail.query;

import dev.agora.core.model.EmailId;
import dev.agora.core.model.Position;
import java.util.List;

/**
 * Messages that a query found, in its order.
 *
 * @param state of the account's messages at that moment
 * @param emails the first of them, or all
 * @param total number of all; only known when the query was to count, or these are all
 */
public record Found(Position state, List<EmailId> emails, long total) {
    /** Copies the list. */
    public Found {
        emails = List.copyOf(emails);
    }
}
