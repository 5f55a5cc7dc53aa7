package dev.agora.core.mail.query;

import dev.agora.core.model.Ids;
import dev.agora.core.model.Position;
import dev.agora.core.runtime.Longs;
import java.util.List;

/**
 * Messages that a query found, in its order.
 *
 * @param state of the account's messages; the changes since this state bring the result up to date
 * @param emails the ids of the first of them, or all
 * @param total number of all; only known when the query was to count
 */
public record Found(Position state, Longs emails, long total) {
    /** The ids of the messages as clients know them. */
    public List<String> ids() {
        return emails.view(Ids.EMAIL::of);
    }
}
