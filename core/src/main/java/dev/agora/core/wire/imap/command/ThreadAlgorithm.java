package dev.agora.core.wire.imap.command;

/** The algorithms of THREAD (RFC 5256 §3). */
public enum ThreadAlgorithm {
    /** By base subject alone. */
    ORDEREDSUBJECT,
    /** By the message-ids in References and In-Reply-To, then by base subject. */
    REFERENCES
}
