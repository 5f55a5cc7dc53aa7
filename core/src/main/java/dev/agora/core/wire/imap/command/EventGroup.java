package dev.agora.core.wire.imap.command;

import java.util.List;
import java.util.Set;

/**
 * Events of some mailboxes that a client wants to hear of (RFC 5465 §8).
 *
 * @param items what to tell of a message that came into the selected mailbox; empty for its number alone
 */
public record EventGroup(Scope scope, Set<MailEvent> events, List<FetchItem> items) {
    /** Copies the collections. */
    public EventGroup {
        events = Set.copyOf(events);
        items = List.copyOf(items);
    }

    /** Which mailboxes (RFC 5465 §6). */
    public sealed interface Scope {
        /** The selected mailbox. With {@code isDelayed}, expunges are reported only when message numbers may change. */
        record Selected(boolean isDelayed) implements Scope {}

        /** All other mailboxes of the user. Mail may be delivered into each, so that {@code INBOXES} are the same. */
        record Personal() implements Scope {}

        /** Subscribed ones. */
        record Subscribed() implements Scope {}

        /** Those named, {@code isSubtree} with all below them. */
        record Named(List<String> names, boolean isSubtree) implements Scope {
            /** Copies the list. */
            public Named {
                names = List.copyOf(names);
            }
        }
    }
}
