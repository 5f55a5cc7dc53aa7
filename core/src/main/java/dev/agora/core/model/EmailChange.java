package dev.agora.core.model;

/** A change of one message by its id (RFC 8621 §4.6). */
public sealed interface EmailChange {
    /** The message. */
    EmailId email();

    /** Other keywords, other mailboxes; {@code \Deleted} is no keyword and belongs to IMAP alone. */
    record Update(EmailId email, SetEdit<String> keywords, SetEdit<MailboxId> mailboxes) implements EmailChange {}

    /** Removes the message from all mailboxes. */
    record Destroy(EmailId email) implements EmailChange {}
}
