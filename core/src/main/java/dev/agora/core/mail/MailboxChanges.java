package dev.agora.core.mail;

import dev.agora.core.model.Position;
import dev.agora.core.model.UidSet;
import java.util.List;
import java.util.SortedSet;

/**
 * The changes of a mailbox after a position, in order. If there are many, it holds only the first ones.
 *
 * @param upTo position up to which the log was read: the next portion begins there
 * @param isComplete whether there are no more
 * @param arrived UIDs of messages that came, and are there
 * @param gone UIDs of messages that left
 * @param changed messages whose flags changed, among them such that came or left; their latest state
 * @param keywords that messages have or had there; none when nothing changed
 */
public record MailboxChanges(
        MailboxInfo info,
        Position upTo,
        boolean isComplete,
        UidSet arrived,
        UidSet gone,
        List<MessageRow> changed,
        SortedSet<String> keywords) {
    /** Copies the list. */
    public MailboxChanges {
        changed = List.copyOf(changed);
    }
}
