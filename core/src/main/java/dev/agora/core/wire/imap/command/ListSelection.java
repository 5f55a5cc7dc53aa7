package dev.agora.core.wire.imap.command;

/**
 * The selection options of an extended LIST (RFC 9051 §6.3.9.1).
 *
 * @param subscribed only subscribed names, existing or not
 * @param recursiveMatch also names whose children match {@code subscribed}, with CHILDINFO
 * @param specialUse only mailboxes with a special use (RFC 6154)
 */
public record ListSelection(boolean subscribed, boolean recursiveMatch, boolean specialUse) {
    /** All mailboxes. */
    public static final ListSelection ALL = new ListSelection(false, false, false);
}
