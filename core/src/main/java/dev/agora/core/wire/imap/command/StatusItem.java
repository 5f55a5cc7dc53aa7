package dev.agora.core.wire.imap.command;

/** The items that STATUS can return (RFC 9051 §6.3.11, RFC 3501 §6.3.10, RFC 7162 §3.1.7, RFC 8474 §4.1, RFC 7889, RFC 9208 §4.1.4). */
public enum StatusItem {
    /** Number of messages. */
    MESSAGES,
    /** Messages with {@code \Recent}. */
    RECENT,
    /** The next UID. */
    UIDNEXT,
    /** The UID validity. */
    UIDVALIDITY,
    /** Number of messages without {@code \Seen}. */
    UNSEEN,
    /** Number of messages with {@code \Deleted}. */
    DELETED,
    /** Octets of the messages with {@code \Deleted}. */
    DELETED_STORAGE,
    /** Octets of all messages. */
    SIZE,
    /** Highest MODSEQ. */
    HIGHESTMODSEQ,
    /** Id of the mailbox. */
    MAILBOXID,
    /** Largest message that may be appended. */
    APPENDLIMIT;

    private final String word = name().replace('_', '-');

    /** The word of the protocol. */
    public String word() {
        return word;
    }
}
