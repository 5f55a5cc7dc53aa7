package dev.agora.core.wire.imap.decode;

/** What a session loses when a command is answered NO, so that commands which were sent behind it do not act on older state. */
public enum Stake {
    /** The session stays as it was. */
    NOTHING,
    /** The selected mailbox, by SELECT and EXAMINE (RFC 9051 §6.3.2). */
    SELECTION,
    /** The saved result, by a SEARCH that was to replace it (RFC 9051 §6.4.4.1). */
    SAVED_RESULT
}
