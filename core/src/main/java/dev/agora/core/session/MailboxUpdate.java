package dev.agora.core.session;

import dev.agora.core.mail.MessageRow;
import dev.agora.core.model.UidSet;
import java.util.List;

/**
 * The changes of the selected mailbox to report to a client, in this order (RFC 9051 §7.4.1, §7.5).
 *
 * @param numbered the messages as the client numbered them before
 * @param expunged those that are gone: to be told from the last to the first, so that each number is still the one that the client knows
 * @param arrived those that came
 * @param changed messages that it knows, with new flags
 */
public record MailboxUpdate(UidSet numbered, UidSet expunged, UidSet arrived, List<MessageRow> changed) {
    /** Copies the list. */
    public MailboxUpdate {
        changed = List.copyOf(changed);
    }
}
